using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace ClustermgrExporter.Web;

/// <summary>Limits open connections by closing the oldest one, after its current request. Idle clients therefore cannot
/// lock out a scrape.</summary>
internal sealed class ConnectionLimit(int maxConnections)
{
    /// <summary>The open connections, oldest first, excluding those that are being closed.</summary>
    private readonly LinkedList<ConnectionContext> _open = [];

    public async Task RunAsync(ConnectionContext connection, ConnectionDelegate serve)
    {
        LinkedListNode<ConnectionContext> node;
        ConnectionContext? oldest = null;
        lock (_open)
        {
            node = _open.AddLast(connection);
            if (_open.Count > maxConnections)
            {
                oldest = _open.First!.Value;
                _open.RemoveFirst();
            }
        }
        oldest?.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
        try
        {
            await serve(connection);
        }
        finally
        {
            lock (_open)
            {
                if (node.List is not null)
                {
                    _open.Remove(node);
                }
            }
        }
    }
}
