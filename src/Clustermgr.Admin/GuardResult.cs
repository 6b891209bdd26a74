namespace Clustermgr.Admin;

public sealed record GuardResult(ImmutableArray<Objection> Objections, ImmutableArray<string> Warnings)
{
    public static readonly GuardResult Allowed = new([], []);

    public GuardResult WithWarning(string warning) =>
        warning.Length == 0 ? this : this with { Warnings = Warnings.Add(warning) };

    public static GuardResult Refused(string text, bool forcible = false) => new([new Objection(text, forcible)], []);
}
