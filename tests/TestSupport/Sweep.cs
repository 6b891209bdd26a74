namespace ClustermgrExporter.Tests.Support;

/// <summary>Tests with many similar cases play a sample of them, unless SWEEP=1 asks for all.</summary>
public static class Sweep
{
    public static bool IsOn => Environment.GetEnvironmentVariable("SWEEP") == "1";

    public static T Choose<T>(T usual, T all) => IsOn ? all : usual;

    public static IEnumerable<T> SampleEvery<T>(this IEnumerable<T> cases, int step) =>
        cases.Where((_, index) => IsOn || index % step == 0);
}
