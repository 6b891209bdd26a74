using Xunit.Sdk;
using Xunit.v3;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Starts the slowest test classes first, so that a parallel run does not end waiting for one of
/// them.</summary>
/// <param name="slowest">The test classes, in the order in which to start them.</param>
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
