using System.Text.Json.Serialization;
using Clustermgr.Admin;
using Clustermgr.Client;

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

    public string Status => LabelNames.ToLabel(Result);

    public static Check Ok(string link, string detail) => new(link, Grade.Ok, detail);

    public static Check Warn(string link, string detail, string fix) => new(link, Grade.Warning, detail, fix);

    public static Check Fail(string link, string detail, string fix) => new(link, Grade.Failed, detail, fix);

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
