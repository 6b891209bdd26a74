namespace Clustermgr.Tests.Analysis;

public sealed class SourceRecordTests
{
    /// <summary>A record that the list lacks would show its old values for ever.</summary>
    [Fact]
    public void TheSnapshotUpdatesEachSourceRecord() =>
        Assert.Equivalent(
            typeof(ClusterSnapshot)
                .Assembly.GetTypes()
                .Where(type => type.IsClass && type.IsAssignableTo(typeof(ISourceRecord)))
                .Select(type => type.Name),
            ClusterSnapshot.Records.Select(record => record.DropStale.Method.DeclaringType!.Name),
            strict: true
        );
}
