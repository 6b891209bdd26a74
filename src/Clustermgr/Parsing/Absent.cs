namespace Clustermgr.Parsing;

/// <summary>When a JSON field may be absent. Any other absence is recorded in the <see cref="SchemaLog"/>.</summary>
[Flags]
internal enum Absent
{
    Never = 0,

    /// <summary>Some CubeFS releases lack the field; its value is then unknown.</summary>
    InReleases = 1,

    /// <summary>The CubeFS master branch omits the field when its value is 0.</summary>
    WhenZero = 2,

    Anywhere = 4,
}
