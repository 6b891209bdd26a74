namespace ClustermgrExporter.EndToEnd.Support;

internal static class FreePorts
{
    /// <summary>Finds consecutive free ports and returns the first. Searches below the ephemeral port range, where
    /// tests with thousands of connections leave no consecutive ports free.</summary>
    public static async Task<int> FindAsync(int count)
    {
        for (var tries = 0; tries < 200; tries++)
        {
            var first = Random.Shared.Next(15000, 32000);
            var held = new List<TcpListener>();
            try
            {
                for (var i = 0; i < count; i++)
                {
                    held.Add(new TcpListener(IPAddress.Loopback, first + i));
                    held[i].Start();
                }
                return first;
            }
            catch (SocketException)
            {
                await Task.Yield();
            }
            finally
            {
                foreach (var listener in held)
                {
                    listener.Dispose();
                }
            }
        }
        throw new InvalidOperationException($"no {count} free ports in a row");
    }
}
