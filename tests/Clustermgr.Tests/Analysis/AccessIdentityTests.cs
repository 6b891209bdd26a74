namespace Clustermgr.Tests.Analysis;

public sealed class AccessIdentityTests
{
    /// <param name="readings">The start time and the number of writes of each reading, ten seconds apart.</param>
    [Theory]
    [InlineData("1000:10 1000:20 995:30 995:40", false, 20)] // the clock steps back
    [InlineData("1000:10 995:20 995:30 1000:40 1000:50", false, 20)] // and is corrected
    [InlineData("1000:10 1000:20 2000:5 2000:15", false, 20)] // a restart that is seen late
    [InlineData("2000:10 1000:500 2000:20", true, 0)]
    [InlineData("1000:500 2000:10 1000:510 2000:20", true, 0)]
    [InlineData("2000:500 1000:10", true, 0)]
    public void OnlyCountersThatGoBackShowALoadBalancer(string readings, bool isBalanced, int counted)
    {
        var (record, at) = (new AccessRecord(new("http://10.4.0.1:9500"), IsCanary: false), Cluster.Start);
        foreach (var reading in readings.Split(' '))
        {
            var numbers = Array.ConvertAll(reading.Split(':'), int.Parse);
            at = at.AddSeconds(10);
            record = record.Add(new(new(numbers[1], 0), default, 0, numbers[0]), at, at);
        }

        Assert.Equal(isBalanced, record.SwitchedAt is not null);
        Assert.Equal(counted, record.Window.Samples.Sum(sample => sample.Traffic.Writes.All));
    }
}
