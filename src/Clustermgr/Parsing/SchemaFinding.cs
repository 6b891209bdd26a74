namespace Clustermgr.Parsing;

/// <param name="Path">The field's path without array indexes, such as raft_status.peers[].match.</param>
public readonly record struct SchemaFinding(SchemaFindingKind Kind, string Path);
