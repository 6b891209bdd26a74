namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>A minimal SMTP server that is sufficient to receive mail from Alertmanager.</summary>
internal sealed partial class MailReceiver : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    /// <param name="receive">Called with the subject and the text of each mail.</param>
    public MailReceiver(Action<string, string> receive)
    {
        _listener.Start();
        _ = Task.Run(async () =>
        {
            while (true)
            {
                using var client = await _listener.AcceptTcpClientAsync();
                await ConverseAsync(client.GetStream(), receive);
            }
        });
    }

    public EndPoint Address => _listener.LocalEndpoint;

    public void Dispose() => _listener.Dispose();

    private static async Task ConverseAsync(Stream stream, Action<string, string> receive)
    {
        using var reader = new StreamReader(stream);
        await stream.WriteAsync("220 ready\r\n"u8.ToArray());
        while (await reader.ReadLineAsync() is { } command)
        {
            if (command == "DATA")
            {
                await stream.WriteAsync("354 send\r\n"u8.ToArray());
                var mail = new StringBuilder();
                while (await reader.ReadLineAsync() is { } line and not ".")
                {
                    mail.Append(line).Append('\n');
                }
                var parts = Parts().Match($"{mail}").Groups;
                var subject = EncodedWord()
                    .Replace(parts["subject"].Value, word => word.Groups[1].Value.Replace('_', ' '));
                receive(Decode(subject), Decode(parts["text"].Value));
            }
            await stream.WriteAsync(Encoding.ASCII.GetBytes(command == "QUIT" ? "221 bye\r\n" : "250 ok\r\n"));
        }
    }

    /// <summary>Decodes quoted-printable text, which is percent-encoding with "=" in place of "%".</summary>
    private static string Decode(string text) =>
        Uri.UnescapeDataString(
            text.Replace("=\n", "", StringComparison.Ordinal)
                .Replace("%", "%25", StringComparison.Ordinal)
                .Replace('=', '%')
        );

    [GeneratedRegex(
        @"^Subject: (?<subject>[^\n]*).*text/plain.*?\n\n(?<text>.*)\n--",
        RegexOptions.Multiline | RegexOptions.Singleline
    )]
    private static partial Regex Parts();

    [GeneratedRegex(@"=\?utf-8\?q\?(.*?)\?= ?")]
    private static partial Regex EncodedWord();
}
