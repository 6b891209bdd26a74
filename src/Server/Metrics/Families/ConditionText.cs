using Clustermgr.Analysis;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>The words about a condition that holds, or that held when it could last be checked. The series and the
/// tickets share them.</summary>
/// <param name="lastSeen">Null while the condition is known to hold.</param>
internal sealed class ConditionText(ClusterAnalysis analysis, Condition condition, DateTimeOffset? lastSeen)
{
    public Condition Condition => condition;

    public string Title => lastSeen is null ? analysis.GetTitle(condition) : Incident.Shorten(condition.Title);

    public string Text
    {
        get
        {
            if (lastSeen is not { } at)
            {
                return analysis.Describe(condition);
            }
            var time = analysis.Snapshot.ToWallClock(at).ToString("HH:mm", CultureInfo.InvariantCulture);
            var note = $" Last confirmed at {time} UTC.";
            return Incident.Join(condition.Sentences, Incident.MaxDescription - note.Length) + note;
        }
    }

    private Impact Impact => analysis.FindIncident(condition)?.Impact ?? Impact.LessRedundancy;

    public static IEnumerable<ConditionText> List(ClusterAnalysis scraped)
    {
        var analysis = scraped.AllMembersIfMajority;
        return analysis
            .Diagnosis.Holding.Select(condition => new ConditionText(analysis, condition, null))
            .Concat(
                analysis.Diagnosis.NoLongerKnown.Select(past => new ConditionText(analysis, past.Condition, past.At))
            )
            .Where(text => !text.Condition.Sentences.IsEmpty);
    }

    /// <summary>Returns the worst impact of each kind of condition.</summary>
    public static Dictionary<ConditionKind, Impact> GetImpacts(IEnumerable<ConditionText> texts) =>
        texts
            .GroupBy(text => text.Condition.Kind, text => text.Impact)
            .ToDictionary(same => same.Key, same => same.Min());
}
