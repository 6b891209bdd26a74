namespace Clustermgr.Parsing;

/// <summary>When a JSON field may be absent. Any other absence is recorded in the <see cref="SchemaLog"/>.</summary>
[Flags]
internal enum Absent
{
    Never = 0,

    /// <summary>From v3.6.0 on, CubeFS omits the field when its value is 0.</summary>
    WhenZero = 1,

    /// <summary>Some versions of CubeFS lack the field; its value is then unknown.</summary>
    Anywhere = 2,
}
