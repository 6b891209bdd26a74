namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>An expression cannot be evaluated, for example because two series match where one is required.</summary>
internal sealed class EvaluationException(string message) : Exception(message);
