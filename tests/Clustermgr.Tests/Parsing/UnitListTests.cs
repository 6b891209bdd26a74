namespace Clustermgr.Tests.Parsing;

/// <summary>An operator may pull a disk that has 0 units, so an unreadable response must never count as 0.</summary>
public sealed class UnitListTests
{
    [Theory]
    [InlineData("""{"volume_unit_infos":[{"vuid":1},{"vuid":2}]}""", 2)]
    [InlineData("""{"volume_unit_infos":null}""", 0)]
    [InlineData("{}", null)]
    [InlineData("""{"volume_unit_infos":7}""", null)]
    [InlineData("""{"volume_unit_infos":[{"vuid":1}""", null)]
    public void UnitsAreCountedOnlyInACompleteList(string body, int? expected) =>
        Assert.Equal(expected, UnitList.Parse(Encoding.UTF8.GetBytes(body)).Result?.Units.Length);
}
