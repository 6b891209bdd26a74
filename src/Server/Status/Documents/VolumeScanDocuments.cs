namespace ClustermgrExporter.Status.Documents;

/// <param name="Missing">The number of unreadable units per volume.</param>
/// <param name="DataLeft">How many more units can be lost without data loss; −1 if data may already be lost; null for
/// an unknown code mode.</param>
/// <param name="WritesLeft">How many more units can be lost before writes fail.</param>
internal sealed record VolumeCountDocument(string CodeMode, int Missing, long Volumes, int? DataLeft, int? WritesLeft);

internal sealed record HostSpaceDocument(string Host, string Idc, int Disks, long Free);
