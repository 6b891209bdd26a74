namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>One element of an instant vector. The metric name is dropped, because no rule reads it.</summary>
internal readonly record struct Element(LabelSet Labels, double Value);
