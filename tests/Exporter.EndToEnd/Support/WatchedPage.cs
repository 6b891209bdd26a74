using System.Collections.Concurrent;

namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>A browser page that records its requests and errors, for AssertNoBrowserErrors to check.</summary>
internal sealed class WatchedPage : IAsyncDisposable
{
    private readonly IBrowserContext _context;
    private readonly ConcurrentQueue<string> _complaints = [];
    private readonly ConcurrentQueue<IRequest> _requests = [];

    private WatchedPage(IBrowserContext context, IPage page, Uri root)
    {
        _context = context;
        Page = page;
        Root = root;
        context.Request += (_, request) => _requests.Enqueue(request);
        page.PageError += (_, error) => _complaints.Enqueue($"error: {error}");
        page.Console += (_, message) =>
        {
            if (message.Type is "error" or "warning")
            {
                _complaints.Enqueue($"{message.Type}: {message.Text}");
            }
        };
        page.Dialog += async (_, dialog) =>
        {
            _complaints.Enqueue($"dialog: {dialog.Message}");
            await dialog.DismissAsync();
        };
    }

    public IPage Page { get; }

    public Uri Root { get; }

    public IEnumerable<IRequest> Requests => _requests;

    public static async Task<WatchedPage> OpenAsync(IBrowserContext context, Uri root) =>
        new(context, await context.NewPageAsync(), root);

    /// <summary>Navigates to a path, and waits until the page's script has started live updates.</summary>
    /// <param name="path">The path relative to the exporter's root URL.</param>
    public async Task GoAsync(string path)
    {
        await Page.GotoAsync(new Uri(Root, path).AbsoluteUri);
        await Page.Locator(":root.live").WaitForAsync(new() { State = WaitForSelectorState.Attached });
    }

    public Task<string> MainAsync() => Page.Locator("main").InnerTextAsync();

    /// <summary>Asserts that no request went to another host, and that the browser reported no error and no policy
    /// violation.</summary>
    public void AssertNoBrowserErrors(Func<string, bool>? expected = null)
    {
        Assert.DoesNotContain(_complaints, complaint => expected?.Invoke(complaint) != true);
        Assert.NotEmpty(_requests);
        Assert.All(_requests, request =>
            Assert.Equal(Root.GetLeftPart(UriPartial.Authority), new Uri(request.Url).GetLeftPart(UriPartial.Authority))
        );
    }

    public async ValueTask DisposeAsync() => await _context.DisposeAsync();
}
