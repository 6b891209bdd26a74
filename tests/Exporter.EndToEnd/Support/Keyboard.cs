namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Sends commands to the stdin of `demo` or `simulate`, and waits for each to be executed before sending the
/// next. Safe for concurrent callers.</summary>
internal sealed class Keyboard(ChildProcess child) : IDisposable
{
    private readonly SemaphoreSlim _gate = new(1);
    private int _typed;

    public async Task TypeAsync(IEnumerable<string> lines, CancellationToken ct)
    {
        await _gate.WaitAsync(ct);
        try
        {
            foreach (var line in lines)
            {
                await child.TypeAsync(line, ct);
                _typed++;
                await Eventually.HoldsAsync(
                    ExporterProcess.Patience,
                    $"\"{line}\" was obeyed",
                    _ =>
                        Task.FromResult(
                            child
                                .Output.Split('\n')
                                .Count(answer => answer.StartsWith("done: ", StringComparison.Ordinal)) == _typed
                        ),
                    () => child,
                    ct
                );
            }
        }
        finally
        {
            _gate.Release();
        }
    }

    public void Dispose() => _gate.Dispose();
}
