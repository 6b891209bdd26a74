namespace ClustermgrSimulator;

/// <summary>A reproducible random number generator. A seed gives the same numbers on every machine and runtime version,
/// which neither System.Random nor HashCode guarantees.</summary>
internal sealed class RandomSource(ulong seed)
{
    private ulong _state = seed;

    /// <summary>Creates an independent generator for one purpose, so that its draws do not affect other
    /// purposes.</summary>
    public static RandomSource CreateFor(ulong seed, ulong purpose, ulong occasion) =>
        new(Mix(seed ^ Mix(purpose ^ Mix(occasion))));

    public ulong Next() => Mix(_state += 0x9E3779B97F4A7C15);

    public double NextDouble() => (Next() >> 11) * (1.0 / (1UL << 53));

    public int NextInt(int limit) => (int)(NextDouble() * limit);

    /// <summary>Draws a random delay in whole milliseconds, which is the resolution of timers.</summary>
    public TimeSpan NextDelay(Delay delay) =>
        delay.Min + TimeSpan.FromMilliseconds(Math.Floor((delay.Max - delay.Min).TotalMilliseconds * NextDouble()));

    public T[] Shuffle<T>(IEnumerable<T> items)
    {
        var shuffled = items.ToArray();
        for (var i = shuffled.Length - 1; i > 0; i--)
        {
            var j = NextInt(i + 1);
            (shuffled[i], shuffled[j]) = (shuffled[j], shuffled[i]);
        }
        return shuffled;
    }

    private static ulong Mix(ulong x)
    {
        x = (x ^ (x >> 30)) * 0xBF58476D1CE4E5B9;
        x = (x ^ (x >> 27)) * 0x94D049BB133111EB;
        return x ^ (x >> 31);
    }
}
