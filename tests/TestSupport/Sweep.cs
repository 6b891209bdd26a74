namespace ClustermgrExporter.Tests.Support;

/// <summary>Tests with many similar cases play a sample of them, except in the sweeps and for a release.</summary>
public static class Sweep
{
    public static bool IsOn => Tier.Current is Tier.Sweeps or Tier.Release;

    public static T Choose<T>(T usual, T all) => IsOn ? all : usual;

    extension<T>(IEnumerable<T> cases)
    {
        public IEnumerable<T> SampleEvery(int step) => cases.Where((_, index) => IsOn || index % step == 0);
    }
}
