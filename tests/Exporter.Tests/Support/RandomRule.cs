using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Generates random PromQL expressions over the series a to d, using only syntax that the exporter's evaluator
/// supports.</summary>
internal sealed class RandomRule(Random random)
{
    private static readonly string[] Comparisons = ["==", "!=", ">", "<", ">=", "<="];
    private static readonly string[] Arithmetic = ["+", "-", "*", "/", "%"];
    private static readonly string[] Aggregations = ["sum", "min", "max", "avg", "count", "SUM"];
    private static readonly string[] RangeFunctions = [.. RangeExpression.Functions.Except(["increase", "rate"])];

    public string Write(int depth = 3) =>
        depth == 0
            ? Series()
            : random.Next(10) switch
            {
                0 => Series(),
                1 => $"{Pick(RangeFunctions)}({Selector()}[{Pick("40s", "1m10s", "2m40s")}]{Offset()})",
                2 => $"{Pick(Aggregations)} {Grouping("by", "BY", "without")} ({Write(depth - 1)})",
                // Prometheus breaks ties arbitrarily, so k = 9 is large enough to select every series.
                3 => $"{Pick("topk", "bottomk")}(9, {Write(depth - 1)}) {Pick("by (cluster)", "by (cluster)", "")}",
                4 => $"({Write(depth - 1)}) {Pick(Comparisons)} {Pick("", "", "bool ")}{Number()}",
                5 => $"({Write(depth - 1)}) {Pick(Arithmetic)} {Number()}",
                6 => $"({Write(depth - 1)}) {Pick("and", "or", "unless")} {Matching()} ({Write(depth - 1)})",
                7 => $"max by (cluster) ({Write(depth - 1)}) {Pick([.. Arithmetic, .. Comparisons])} "
                    + $"{Matching()} max by (cluster) ({Write(depth - 1)})",
                // Prometheus versions disagree on the rate of a counter with gaps, so use the series d, which has no
                // gaps.
                8 => $"{Pick("increase", "rate")}(d[{Pick("40s", "1m10s", "2m40s")}])",
                _ => $"{Pick("floor", "ceil", "abs")}({Write(depth - 1)})",
            };

    private string Series() => Selector() + Offset();

    private string Selector() =>
        Pick("a", "b", "c")
        + Pick("", "", "{member=\"1\"}", "{member!=\"1\"}", "{member=~\"1|2\"}", "{cluster=~\"x.*\"}", "{idc=\"\"}");

    private string Offset() => Pick("", "", "", " offset 23s", " offset 1m7s");

    private string Grouping(params string[] words) =>
        Pick(words) is "without"
            ? $"without ({Pick("member", "idc", "member, idc")})"
            : $"by ({Pick("cluster", "cluster, member", "cluster, idc", "member")})";

    private string Matching() =>
        Pick("on (cluster)", "on (cluster)", "on (cluster, member)", "ignoring (idc)", "on (member)");

    private string Number() => Pick("0", "1", "2", "1e-1", "0.5", "3");

    private string Pick(params string[] words) => words[random.Next(words.Length)];
}
