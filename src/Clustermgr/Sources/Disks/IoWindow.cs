namespace Clustermgr.Sources.Disks;

/// <param name="Milliseconds">The mean service time of reads and writes, without the larger background
/// operations.</param>
/// <param name="PerSecond">The rate of all operations.</param>
public readonly record struct IoWindow(double Milliseconds, double PerSecond);
