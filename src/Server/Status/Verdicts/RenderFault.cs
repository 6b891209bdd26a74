namespace ClustermgrExporter.Status.Verdicts;

internal delegate void RenderFault(string family, Exception fault);
