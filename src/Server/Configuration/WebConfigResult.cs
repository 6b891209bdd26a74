namespace ClustermgrExporter.Configuration;

internal sealed record WebConfigResult(
    WebConfig? Config,
    ImmutableArray<string> Errors,
    ImmutableArray<string> Warnings
);
