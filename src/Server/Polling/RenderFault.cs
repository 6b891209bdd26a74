namespace ClustermgrExporter.Polling;

internal delegate void RenderFault(string family, Exception fault);
