using System.Text.Json.Serialization;
using Clustermgr.Formatting;
using FsCheck;
using FsCheck.Fluent;
using FsConfig = FsCheck.Config;
using Outcome = Clustermgr.Client.Outcome;

namespace Clustermgr.Tests.Parsing;

/// <summary>Property-based tests of the parsers, with random bodies and with mutations of valid bodies.</summary>
public sealed partial class ParserProperties : ClientTestBase
{
    private static readonly Gen<byte> AnyByte = Gen.Choose(0, 255).Select(i => (byte)i);

    /// <summary>Prefers JSON syntax characters, which get further into the parser than uniformly random
    /// bytes.</summary>
    private static readonly Gen<byte> JsonByte = Gen.Frequency(
        (3, Gen.Elements("{}[]\",:-0123456789.eEtfnul\\ \n"u8.ToArray())),
        (1, AnyByte)
    );

    /// <summary>Serializes enums as names, so that they are not mistaken for numbers from the body.</summary>
    private static readonly JsonSerializerOptions Words = new() { Converters = { new JsonStringEnumConverter() } };

    [Fact]
    public void ParsersReturnAValueOrAnErrorForRandomBytesAndNeverThrow() =>
        Prop.ForAll(JsonByte.ArrayOf().ToArbitrary(), bytes =>
            {
                AssertValueOrReason(StatParser.Parse, bytes);
                AssertValueOrReason(SwitchParser.Parse, bytes);
                AssertValueOrReason(DiskBatchParser.Parse, bytes);
                AssertValueOrReason(ServiceListParser.Parse, bytes);
                Assert.NotNull(ErrorBody.Parse(bytes).Text);
            })
            .Check(FsConfig.QuickThrowOnFailure.WithQuietOnSuccess(true).WithReplay(1, 1).WithMaxTest(3000));

    [Fact]
    public void MutatedStatBodyNeverYieldsANumberThatIsNotInTheBody()
    {
        string[] bodies = [Recorded.MasterStat, Recorded.ReleasedStat, Recorded.Documented];
        var read = 0;
        Prop.ForAll(Damaged(bodies).ToArbitrary(), bytes =>
            {
                var reading = AssertValueOrReason(StatParser.Parse, bytes);
                if (reading is null)
                {
                    return;
                }
                read++;
                var inBody = NumberToken()
                    .Matches(Encoding.UTF8.GetString(bytes))
                    .Select(match => match.Value)
                    .ToHashSet();
                // CubeFS master omits some counts when they are 0, and -0 is parsed as 0.
                inBody.Add("0");
                Assert.All(Numbers(reading), number => Assert.Contains(number, inBody));
            })
            .Check(FsConfig.QuickThrowOnFailure.WithQuietOnSuccess(true).WithReplay(1, 1).WithMaxTest(5000));
        Assert.True(read > 500, $"only {read} of 5000 damaged bodies were readable: the property was hardly tested");
    }

    [Fact]
    public void MutatedListBodyYieldsAPageOrAnError()
    {
        var disks = Recorded.Answers("/disk/list", "healthy.jsonl").Select(a => a.Body).First();
        var services = Recorded.Answers("/service/list", "healthy.jsonl").Select(a => a.Body).First();
        Prop.ForAll(Damaged([disks]).ToArbitrary(), bytes =>
            {
                var page = AssertValueOrReason(DiskBatchParser.Parse, bytes);
                var text = Encoding.UTF8.GetString(bytes);
                Assert.All(page?.Disks ?? [], disk =>
                    Assert.Contains(disk.Id.ToString(CultureInfo.InvariantCulture), text, StringComparison.Ordinal)
                );
            })
            .Check(FsConfig.QuickThrowOnFailure.WithQuietOnSuccess(true).WithReplay(1, 1).WithMaxTest(1000));
        Prop.ForAll(Damaged([services]).ToArbitrary(), bytes =>
            {
                AssertValueOrReason(ServiceListParser.Parse, bytes);
            })
            .Check(FsConfig.QuickThrowOnFailure.WithQuietOnSuccess(true).WithReplay(1, 1).WithMaxTest(1000));
    }

    [Fact]
    public void SanitizedTextIsOneShortPrintableLine() =>
        Prop.ForAll(ArbMap.Default.ArbFor<string>(), text =>
            {
                var clean = TextSanitizer.Clean(text ?? "", 20);
                Assert.InRange(clean.Length, 0, 20);
                Assert.DoesNotContain(clean, char.IsControl);
                Assert.Equal(clean.Trim(), clean);
                Assert.Equal(clean, TextSanitizer.Clean(clean, 20));
            })
            .Check(FsConfig.QuickThrowOnFailure.WithQuietOnSuccess(true).WithReplay(1, 1));

    [Fact]
    public async Task ClientReturnsAnOutcomeForRandomBytesOnTheWire()
    {
        var prefixes = Gen.Elements(
            "",
            "HTTP/1.1 ",
            "HTTP/1.1 200 OK\r\n",
            "HTTP/1.1 200 OK\r\n\r\n",
            "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n",
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n",
            "HTTP/1.1 404 X\r\n\r\n",
            "HTTP/1.1 100 X\r\n\r\n",
            "HTTP/1.1 302 X\r\nLocation: "
        );
        var wire =
            from head in prefixes
            from tail in Gen.OneOf(AnyByte, JsonByte, Gen.Elements("\r\n: 5;"u8.ToArray())).ArrayOf()
            select (byte[])[.. Encoding.Latin1.GetBytes(head), .. tail];
        foreach (var bytes in wire.Sample(40, 400))
        {
            await using var server = RawServer.Once(bytes);
            var client = Client(server.Url, maxBodyBytes: 100);
            var stat = await Bounded(client.GetStatAsync(Ct));
            Assert.True(stat.Outcome != Outcome.Ok && stat.Detail.Length > 0, Convert.ToBase64String(bytes));
            var disks = await Bounded(client.ListDisksAsync(DiskState.Broken, 0, Ct));
            Assert.True(disks.Value is not null == (disks.Outcome == Outcome.Ok), Convert.ToBase64String(bytes));
        }
    }

    private static T? AssertValueOrReason<T>(Func<ReadOnlyMemory<byte>, Parsed<T>> parse, byte[] bytes)
        where T : class
    {
        var (value, reason) = parse(bytes);
        Assert.Equal(value is null, reason.Length > 0);
        return value;
    }

    private static Gen<byte[]> Damaged(string[] bodies) =>
        from body in Gen.Elements(bodies)
        from edits in (
            from kind in Gen.Choose(0, 9)
            from at in Gen.Choose(0, body.Length - 1)
            from value in JsonByte
            select (kind, at, value)
        ).NonEmptyListOf()
        select edits
            .Take(4)
            .Aggregate(Encoding.UTF8.GetBytes(body), (bytes, edit) => Edit(bytes, edit.kind, edit.at, edit.value));

    private static byte[] Edit(byte[] bytes, int kind, int at, byte value)
    {
        if (at >= bytes.Length)
        {
            return bytes;
        }
        return kind switch
        {
            0 => bytes[..at],
            1 or 2 => [.. bytes[..at], .. bytes[(at + 1)..]],
            3 or 4 => [.. bytes[..at], value, .. bytes[at..]],
            5 => [.. bytes[..at], (byte)(bytes[at] ^ 1), .. bytes[(at + 1)..]],
            // Replacing a digit with a digit keeps the JSON valid, which exercises number parsing.
            _ when char.IsAsciiDigit((char)bytes[at]) =>
            [
                .. bytes[..at],
                (byte)('0' + value % 10),
                .. bytes[(at + 1)..],
            ],
            _ => bytes,
        };
    }

    private static IEnumerable<string> Numbers(StatReading reading) =>
        NumberToken()
            .Matches(
                JsonSerializer.Serialize(
                    reading with
                    {
                        LeaderHost = "",
                        Raft = reading.Raft with
                        {
                            Peers = [.. reading.Raft.Peers.Select(peer => peer with { Host = "" })],
                        },
                        Blobnodes = Nameless(reading.Blobnodes),
                        Shardnodes = Nameless(reading.Shardnodes),
                        SchemaFindings = [],
                    },
                    Words
                )
            )
            .Select(match => match.Value);

    private static SpaceReading? Nameless(SpaceReading? space) =>
        space is null ? null : space with { Idcs = [.. space.Idcs.Select(idc => idc with { Idc = "" })] };

    [GeneratedRegex(@"(?<![\w.+-])-?\d+(?![\w.])")]
    private static partial Regex NumberToken();
}
