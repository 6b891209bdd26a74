namespace Clustermgr.Tests.Parsing;

/// <summary>A disk with 0 units may be pulled, so 0 must never stand for an answer that cannot be read.</summary>
public sealed class UnitListTests
{
    [Theory]
    [InlineData("""{"volume_unit_infos":[{"vuid":1},{"vuid":2}]}""", 2)]
    [InlineData("""{"volume_unit_infos":null}""", 0)]
    [InlineData("{}", null)]
    [InlineData("""{"volume_unit_infos":7}""", null)]
    [InlineData("""{"volume_unit_infos":[{"vuid":1}""", null)]
    public void OnlyAWholeListIsCounted(string body, int? expected) =>
        Assert.Equal(expected, UnitList.Parse(Encoding.UTF8.GetBytes(body), out _)?.Units.Length);
}
