using System.Collections.Concurrent;

namespace Clustermgr.Client;

/// <summary>Connects to a host with several addresses, some of which may drop packets. The next address is tried in
/// parallel after 250 ms, or as soon as an attempt fails (RFC 8305, section 5). The first connection wins, and its
/// address is tried first next time. .NET only races IPv4 against IPv6, but members have several addresses of one
/// family.</summary>
/// <param name="connect">Connects one socket or throws; leaves no socket open when cancelled.</param>
public sealed class HappyEyeballsConnector(TimeProvider time, Func<IPEndPoint, CancellationToken, Task<Stream>> connect)
{
    /// <summary>RFC 8305: Connection Attempt Delay.</summary>
    public static readonly TimeSpan AttemptDelay = TimeSpan.FromMilliseconds(250);

    private readonly ConcurrentDictionary<string, IPAddress> _lastWorking = new(StringComparer.OrdinalIgnoreCase);

    public HappyEyeballsConnector()
        : this(TimeProvider.System, ConnectAsync) { }

    /// <exception cref="SocketException">All addresses failed. The exception is the first failure.</exception>
    public Task<Stream> ConnectAsync(string host, IReadOnlyList<IPAddress> addresses, int port, CancellationToken ct) =>
        addresses is [var only] ? connect(new(only, port), ct) : RaceAsync(host, addresses, port, ct);

    private async Task<Stream> RaceAsync(
        string host,
        IReadOnlyList<IPAddress> addresses,
        int port,
        CancellationToken ct
    )
    {
        using var race = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var untried = new Queue<IPAddress>(SortAddresses(addresses, _lastWorking.GetValueOrDefault(host)));
        var running = new Dictionary<Task<Stream>, IPAddress>();
        Task<Stream>? failed = null;
        try
        {
            while (true)
            {
                if (untried.TryDequeue(out var address))
                {
                    running.Add(connect(new IPEndPoint(address, port), race.Token), address);
                }
                else if (running.Count == 0)
                {
                    return await failed!; // rethrows the first failure
                }
                Task[] delay = untried.Count > 0 ? [Task.Delay(AttemptDelay, time, race.Token)] : [];
                if (
                    await Task.WhenAny([.. running.Keys, .. delay]) is not Task<Stream> ended
                    || !running.Remove(ended, out var tried)
                )
                {
                    continue; // the next address is tried in parallel
                }
                if (ended.IsCompletedSuccessfully)
                {
                    _lastWorking[host] = tried;
                    return await ended;
                }
                ct.ThrowIfCancellationRequested();
                failed ??= ended;
                _ = ended.Exception; // only the first failure is reported
            }
        }
        finally
        {
            await race.CancelAsync();
            foreach (var loser in running.Keys)
            {
                _ = DisposeAsync(loser);
            }
        }
    }

    /// <summary>Puts the address that last worked first, then alternates between IPv4 and IPv6 in DNS order.</summary>
    private static IEnumerable<IPAddress> SortAddresses(IReadOnlyList<IPAddress> addresses, IPAddress? lastWorking) =>
        addresses
            .GroupBy(address => address.AddressFamily)
            .SelectMany(family => family.Index())
            .OrderBy(ranked => !ranked.Item.Equals(lastWorking))
            .ThenBy(ranked => ranked.Index)
            .Select(ranked => ranked.Item);

    private static async Task DisposeAsync(Task<Stream> loser)
    {
        try
        {
            await (await loser).DisposeAsync();
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException or IOException)
        {
            // The attempt lost the race; its result does not matter.
        }
    }

    private static async Task<Stream> ConnectAsync(IPEndPoint address, CancellationToken ct)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address, ct);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
