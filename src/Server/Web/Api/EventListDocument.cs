using Clustermgr.Configuration;

namespace ClustermgrExporter.Web.Api;

internal sealed record EventListDocument(string? At, ImmutableArray<EventDocument> Events, ClusterShare? Share);
