using Xunit.Sdk;
using Xunit.v3;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Starts some classes before all others, so that the run does not end with one of them alone.</summary>
/// <param name="slowest">In the order in which they start.</param>
public abstract class SlowestFirst(params Type[] slowest) : ITestCollectionOrderer
{
    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections
    )
        where TTestCollection : ITestCollection =>
        [
            .. testCollections.OrderBy(collection =>
                slowest
                    .TakeWhile(slow =>
                        !collection.TestCollectionDisplayName.Contains($".{slow.Name} ", StringComparison.Ordinal)
                    )
                    .Count()
            ),
        ];
}
