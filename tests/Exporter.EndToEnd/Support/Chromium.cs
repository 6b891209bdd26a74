[assembly: AssemblyFixture(typeof(Chromium))]

namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>One real browser that all tests share, started by the first test that needs it.</summary>
public sealed class Chromium : IAsyncDisposable
{
    private static readonly string[] Flags =
    [
        "--no-sandbox",
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
    ];

    private readonly SemaphoreSlim _gate = new(1);
    private IPlaywright? _playwright;
    private IBrowser? _browser;

    /// <summary>Opens a page in a new, isolated browser context.</summary>
    internal async Task<WatchedPage> OpenAsync(Uri root, BrowserNewContextOptions? options = null)
    {
        var program = ExternalTool.Require("chromium");
        var context = await (await BrowserAsync(program)).NewContextAsync(options ?? new());
        context.SetDefaultTimeout((float)ExporterProcess.Patience.TotalMilliseconds);
        return await WatchedPage.OpenAsync(context, root);
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
        {
            await _browser.DisposeAsync();
        }
        _playwright?.Dispose();
        _gate.Dispose();
    }

    private async Task<IBrowser> BrowserAsync(string program)
    {
        await _gate.WaitAsync();
        try
        {
            Assertions.SetDefaultExpectTimeout((float)ExporterProcess.Patience.TotalMilliseconds);
            _playwright ??= await Playwright.CreateAsync();
            return _browser ??= await _playwright.Chromium.LaunchAsync(
                new() { ExecutablePath = program, Args = Flags }
            );
        }
        finally
        {
            _gate.Release();
        }
    }
}
