using System.Text.Json.Serialization;
using Clustermgr.Admin;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>The result for one link of the chain from a cluster to a person.</summary>
internal sealed record Check(string Link, [property: JsonIgnore] Check.Grade Result, string Detail, string? Fix = null)
{
    public enum Grade
    {
        Ok,
        Warning,
        Failed,
    }

    /// <summary>False for a warning that the link could not be checked.</summary>
    public bool Checked { get; private init; } = true;

    public string Status => LabelNames.ToLabel(Result);

    public static Check Ok(string link, string detail) => new(link, Grade.Ok, detail);

    public static Check Warn(string link, string detail, string fix) => new(link, Grade.Warning, detail, fix);

    public static Check Fail(string link, string detail, string fix) => new(link, Grade.Failed, detail, fix);

    public static Check Skip(string link, string reason, string? fix = null) =>
        new(link, Grade.Warning, $"not checked: {reason}", fix) { Checked = false };

    public static Check Doubt(string link, string reason) =>
        new(link, Grade.Warning, $"not confirmed: {reason}") { Checked = false };

    public static string List(IReadOnlyCollection<string> names) =>
        string.Join(", ", names.Take(5)) + (names.Count > 5 ? $" and {names.Count - 5} more" : "");

    public void Print(AdminSession session)
    {
        session.WriteLine($"{(Result == Grade.Failed ? "FAILED" : Status), -8}{Link, -14}{Detail}");
        if (Fix is not null)
        {
            session.WriteLine($"{"fix: ", 22}{Fix}");
        }
    }
}

/// <summary>A failure after which nothing more can be asked of a server.</summary>
internal sealed class CheckException(Check check) : Exception(check.Detail)
{
    public Check Check => check;
}

/// <summary>Collects checks, and prints each at once unless the output is JSON.</summary>
internal sealed class CheckList(AdminSession session, bool isJson)
{
    public List<Check> All { get; } = [];

    public int Failed => All.Count(check => check.Result == Check.Grade.Failed);

    public List<string> Unchecked => [.. All.Where(check => !check.Checked).Select(check => check.Link).Distinct()];

    public void Add(params IEnumerable<Check> checks)
    {
        foreach (var check in checks)
        {
            All.Add(check);
            if (!isJson)
            {
                check.Print(session);
            }
        }
    }

    /// <summary>Runs the checks of one server, and turns its failure into a check.</summary>
    public async Task RunAsync(Func<Task> checks)
    {
        try
        {
            await checks();
        }
        catch (CheckException e)
        {
            Add(e.Check);
        }
    }

    /// <param name="next">The command to run next.</param>
    public int Finish(string conclusion, string? next = null)
    {
        session.Out.Write(
            isJson
                ? CommandJson.Format(new DoctorDocument(Failed == 0, [.. All], next))
                : $"\n{Printable.From(conclusion)}\n{(next is null ? "" : $"  {Printable.From(next)}\n")}"
        );
        return Failed == 0 ? ExitCodes.Done : ExitCodes.Findings;
    }
}
