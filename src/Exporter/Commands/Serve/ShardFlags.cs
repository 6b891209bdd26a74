using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Commands.Serve;

internal sealed partial class ShardFlags
{
    private readonly Option<string> _shard = Flag.Text(
        "--shard=N",
        "Index of this exporter, from 0 to --total-shards minus 1. auto: the number at the end of the host name, "
            + "as in the pods of a StatefulSet. Example: --shard=0"
    );

    private readonly Option<string> _total = Flag.Text(
        "--total-shards=N",
        "Number of exporters that divide the clusters of the file among themselves."
    );

    public ImmutableArray<Option> All => [_shard, _total];

    /// <summary>Returns null if sharding is not used, or after adding an error.</summary>
    public Shard? Read(FlagValues values, ConfigSource? source)
    {
        var shard = values.Text(_shard);
        var total = values.Text(_total);
        if (shard is null && total is null)
        {
            return null;
        }
        if (shard is null || total is null)
        {
            var given = shard ?? total;
            var missing = shard is null ? _shard.Name : _total.Name;
            values.Errors.Add(
                $"{given!.Origin} is given without {missing}; give both, such as --shard=0 --total-shards=3"
            );
            return null;
        }
        if (OpenSsl.IsMissing)
        {
            values.Errors.Add($"{shard.Origin} {OpenSsl.Hint}");
            return null;
        }
        if (source is { File: null })
        {
            values.Errors.Add(
                $"{shard.Origin} cannot be combined with --clustermgr.url: there is only one cluster to divide"
            );
            return null;
        }
        if (values.Number(total, 1, Shard.MaxCount) is not { } shards)
        {
            return null;
        }
        return shard.Text == "auto" ? Ordinal(shards, shard, values)
            : values.Number(shard, 0, shards - 1, ", or auto") is { } index ? new Shard(index, shards)
            : null;
    }

    private static Shard? Ordinal(int shards, FlagValue given, FlagValues values)
    {
        var digits = OrdinalPattern().Match(values.MachineName).Groups[1].Value;
        if (int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var index) && index < shards)
        {
            return new Shard(index, shards);
        }
        values.Errors.Add(
            $"{given.Origin} is auto, and this machine is called {Quoted.From(values.MachineName)}: its name must end with "
                + $"-0 to -{shards - 1}; or write the number"
        );
        return null;
    }

    [GeneratedRegex(@"-([0-9]{1,4})\z")]
    private static partial Regex OrdinalPattern();
}
