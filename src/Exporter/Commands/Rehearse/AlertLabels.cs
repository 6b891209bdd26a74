namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>Returns the value of an alert's label; empty if the alert lacks it.</summary>
internal delegate string AlertLabels(string name);
