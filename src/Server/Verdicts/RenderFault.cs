namespace ClustermgrExporter.Verdicts;

internal delegate void RenderFault(string family, Exception fault);
