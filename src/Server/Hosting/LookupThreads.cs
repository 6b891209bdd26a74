using Clustermgr.Client;

namespace ClustermgrExporter.Hosting;

/// <summary>DNS lookups block thread pool threads, and the pool grows slowly. Raising its minimum size keeps threads
/// available for polls and scrapes while all lookups are blocked.</summary>
internal static class LookupThreads
{
    public static void Reserve()
    {
        ThreadPool.GetMinThreads(out var workers, out var completions);
        ThreadPool.SetMinThreads(
            Math.Max(workers, NameResolver.MaxLookups + (2 * Environment.ProcessorCount)),
            completions
        );
    }
}
