namespace ClustermgrExporter.Commands.Admin;

internal sealed record TaskListDocument(int Version, string Cluster, ImmutableArray<ListedTask> Tasks);
