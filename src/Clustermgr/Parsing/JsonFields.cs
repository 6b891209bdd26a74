namespace Clustermgr.Parsing;

/// <summary>Where a field may be absent. Anywhere else its absence is a finding.</summary>
[Flags]
internal enum Absent
{
    Never = 0,

    /// <summary>Released versions differ: the value is unknown there.</summary>
    InReleases = 1,

    /// <summary>Master leaves the field out when it is 0.</summary>
    WhenZero = 2,

    Anywhere = 4,
}

/// <summary>
/// One object of an answer, whose fields are read by name. A value of another type counts as missing; a duplicate field
/// makes the answer invalid, since it is unknown which of the two is right.
/// </summary>
/// <param name="path">Path prefix of the fields: "" or "raft_status.peers[].".</param>
internal sealed class JsonFields(JsonElement json, string path, SchemaLog log)
{
    private const int MaxPlaces = 64;

    /// <summary>The fields that were read, by their places in the object.</summary>
    private ulong _read;

    public SchemaLog Log => log;

    public bool Has(ReadOnlySpan<byte> name) => json.TryGetProperty(name, out _);

    /// <param name="camel">The name in releases, if it differs.</param>
    public ulong? Unsigned(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel = default, Absent absent = Absent.Never) =>
        Find(name, camel, absent) is not { } value ? (IsZero(absent) ? 0 : null)
        : value.ValueKind == JsonValueKind.Number && value.TryGetUInt64(out var number) ? number
        : Mistyped<ulong>(name, camel);

    /// <summary>A number that is never negative; a negative one makes the answer invalid.</summary>
    /// <inheritdoc cref="Unsigned"/>
    public long? Count(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel = default, Absent absent = Absent.Never) =>
        Signed(name, camel, absent) is not < 0 and var count
            ? count
            : throw new InvalidBodyException($"{GetPath(name, camel)} is negative");

    /// <summary>A number of things, or their size. One that cannot be right is unknown, and the rest of the answer
    /// counts.</summary>
    /// <inheritdoc cref="Unsigned"/>
    public long? Figure(ReadOnlySpan<byte> name, Absent absent = Absent.Never)
    {
        if (Find(name, default, absent) is not { } value)
        {
            return IsZero(absent) ? 0 : null;
        }
        if (value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) && number >= 0)
        {
            return number;
        }
        log.AddOdd(GetPath(name, default));
        return null;
    }

    /// <inheritdoc cref="Unsigned"/>
    public long? Signed(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel = default, Absent absent = Absent.Never) =>
        Find(name, camel, absent) is not { } value ? (IsZero(absent) ? 0 : null)
        : value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) ? number
        : Mistyped<long>(name, camel);

    /// <inheritdoc cref="Unsigned"/>
    public bool? Flag(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel = default, Absent absent = Absent.Never) =>
        Find(name, camel, absent) is not { } value ? null
        : value.ValueKind is JsonValueKind.True or JsonValueKind.False ? value.GetBoolean()
        : Mistyped<bool>(name, camel);

    /// <summary>A text for labels, logs and pages.</summary>
    /// <inheritdoc cref="Unsigned"/>
    public string? Text(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel = default, Absent absent = Absent.Never)
    {
        if (Find(name, camel, absent, JsonValueKind.String) is not { } value)
        {
            return null;
        }
        var text = MemberText.Truncate(value.GetString()!, out var cut);
        log.Cuts += cut ? 1 : 0;
        return text;
    }

    /// <summary>The texts in a list; anything else counts as an empty list.</summary>
    public IEnumerable<string> Texts(ReadOnlySpan<byte> name) =>
        Find(name, default, Absent.Anywhere) is { ValueKind: JsonValueKind.Array } list
            ? list.EnumerateArray()
                .Where(item => item.ValueKind == JsonValueKind.String)
                .Select(item => item.GetString()!)
            : [];

    public T? Object<T>(ReadOnlySpan<byte> name, Func<JsonFields, T?> read, Absent absent = Absent.Never)
        where T : class =>
        Find(name, default, absent, JsonValueKind.Object) is { } value
            ? Read(value, $"{GetPath(name, default)}.", read)
            : null;

    /// <summary>A list of objects; null stands for an empty one. If a row is not an object, or lacks its key, the list
    /// is empty, since the other rows would count too few.</summary>
    /// <param name="maxRows">A longer list makes the answer invalid.</param>
    /// <param name="cut">Leave out and count the rows after the maximum instead.</param>
    public ImmutableArray<T> Rows<T>(
        ReadOnlySpan<byte> name,
        int maxRows,
        Func<JsonFields, T?> read,
        bool cut = false,
        Absent absent = Absent.Never
    )
    {
        if (Find(name, default, absent) is not { ValueKind: not JsonValueKind.Null } list)
        {
            return [];
        }
        if (list.ValueKind != JsonValueKind.Array)
        {
            log.AddMissing(GetPath(name, default));
            return [];
        }
        var rowPath = $"{GetPath(name, default)}[]";
        var surplus = Math.Max(0, list.GetArrayLength() - maxRows);
        if (surplus > 0 && !cut)
        {
            throw new InvalidBodyException($"{rowPath} has more than {maxRows} rows");
        }
        log.Cuts += surplus;
        var rows = ImmutableArray.CreateBuilder<T>(list.GetArrayLength() - surplus);
        var isComplete = true;
        foreach (var row in list.EnumerateArray().Take(maxRows))
        {
            if (row.ValueKind != JsonValueKind.Object)
            {
                log.AddMissing(rowPath);
                return [];
            }
            if (Read(row, $"{rowPath}.", read) is { } value)
            {
                rows.Add(value);
            }
            else
            {
                isComplete = false;
            }
        }
        return isComplete ? rows.DrainToImmutable() : [];
    }

    /// <summary>Records the fields that were not read.</summary>
    public void RecordUnknown()
    {
        if (log.IsStrict)
        {
            return;
        }
        var place = 0;
        foreach (var field in json.EnumerateObject())
        {
            if (place < MaxPlaces && (_read >> place & 1) == 0)
            {
                log.AddUnknown(path, field.Name);
            }
            place++;
        }
    }

    private T? Read<T>(JsonElement value, string prefix, Func<JsonFields, T?> read)
    {
        var fields = new JsonFields(value, prefix, log);
        var result = read(fields);
        fields.RecordUnknown();
        return result;
    }

    /// <param name="kind">The type that the value must have; null for any.</param>
    private JsonElement? Find(
        ReadOnlySpan<byte> name,
        ReadOnlySpan<byte> camel,
        Absent absent,
        JsonValueKind? kind = null
    )
    {
        JsonElement? found = null;
        var place = 0;
        foreach (var field in json.EnumerateObject())
        {
            if (field.NameEquals(name) || (!camel.IsEmpty && field.NameEquals(camel)))
            {
                if (found is not null)
                {
                    throw new InvalidBodyException($"{GetPath(name, camel)} comes twice");
                }
                found = field.Value;
                _read |= place < MaxPlaces ? 1UL << place : 0;
            }
            place++;
        }
        var allowed = Absent.Anywhere | (log.Dialect == Dialect.SnakeCase ? Absent.WhenZero : Absent.InReleases);
        if (found is null ? (absent & allowed) == 0 : kind is not null && kind != found.Value.ValueKind)
        {
            log.AddMissing(GetPath(name, camel));
            return null;
        }
        return found;
    }

    private bool IsZero(Absent absent) => absent.HasFlag(Absent.WhenZero) && log.Dialect == Dialect.SnakeCase;

    private T? Mistyped<T>(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel)
        where T : struct
    {
        log.AddMissing(GetPath(name, camel));
        return null;
    }

    private string GetPath(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel) =>
        path + Encoding.UTF8.GetString(camel.IsEmpty || log.Dialect == Dialect.SnakeCase ? name : camel);
}
