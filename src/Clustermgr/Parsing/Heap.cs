namespace Clustermgr.Parsing;

/// <summary>The memory of this process. Other processes choose the size of their responses and the number of their
/// requests, so that work gets a share of the heap, and may fail alone.</summary>
public static class Heap
{
    private static readonly AsyncLocal<bool> Expendable = new();

    public static long LimitBytes { get; } = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>Whether the current work, such as reading a huge response, may run out of memory without proving that
    /// the limit is too low. The value lasts until the async method that sets it returns.</summary>
    public static bool IsWorkExpendable
    {
        get => Expendable.Value;
        set => Expendable.Value = value;
    }

    /// <summary>.NET wraps the exception if an allocation fails during a connect or in a type initializer.</summary>
    public static bool IsExhausted(Exception e) => e.GetBaseException() is OutOfMemoryException;
}
