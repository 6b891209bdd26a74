using Clustermgr.Formatting;

namespace Clustermgr.Parsing;

/// <param name="strict">Rejects a response with a missing field, and ignores unknown fields. Used for lists, where
/// partial data would give wrong counts.</param>
internal sealed class SchemaLog(bool strict)
{
    private const int MaxUnknown = 32;
    private const int MaxNameChars = 64;

    private readonly List<SchemaFinding> _findings = [];

    public bool IsStrict => strict;

    /// <summary>The spelling in which findings name a field.</summary>
    public Dialect Dialect { get; set; } = Dialect.SnakeCase;

    /// <summary>Whether an absent <see cref="Absent.WhenZero"/> field is 0.</summary>
    public bool OmitsZeros { get; set; } = true;

    public ImmutableArray<SchemaFinding> Findings => [.. _findings];

    /// <summary>Number of rows left out and texts shortened because they exceed a limit.</summary>
    public int Cuts { get; set; }

    public void AddMissing(string path)
    {
        Add(new SchemaFinding(SchemaFindingKind.MissingField, path));
        if (strict)
        {
            throw CreateException();
        }
    }

    /// <summary>Records a field that is present but has an impossible value. Never throws, even if strict.</summary>
    public void AddInvalid(string path) => Add(new SchemaFinding(SchemaFindingKind.MissingField, path));

    public void AddUnknown(string parent, string name)
    {
        var path = parent + TextSanitizer.Clean(name, MaxNameChars);
        if (_findings.Count(finding => finding.Kind == SchemaFindingKind.UnknownField) < MaxUnknown)
        {
            Add(new SchemaFinding(SchemaFindingKind.UnknownField, path));
        }
    }

    /// <summary>Creates the error for a required field, which must be the one most recently logged as
    /// missing.</summary>
    public InvalidBodyException CreateException() => new($"{_findings[^1].Path} is missing or of another type");

    private void Add(SchemaFinding finding)
    {
        // All rows of an array usually lack the same field, so record each finding once.
        if (!_findings.Contains(finding))
        {
            _findings.Add(finding);
        }
    }
}
