namespace Clustermgr.Parsing;

public enum SchemaFindingKind
{
    /// <summary>A field that no known CubeFS version sends.</summary>
    UnknownField,

    /// <summary>A required field is absent, null or of another type.</summary>
    MissingField,
}
