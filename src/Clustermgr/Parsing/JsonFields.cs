namespace Clustermgr.Parsing;

/// <summary>Reads the fields of one JSON object by name. A value of the wrong type counts as missing. A duplicate field
/// makes the response invalid, since either value could be the right one.</summary>
/// <param name="path">The prefix for field paths in errors, such as "raft_status.peers[]."; empty at the root.</param>
internal sealed class JsonFields(JsonElement json, string path, SchemaLog log)
{
    private const int MaxTrackedFields = 64;

    /// <summary>A bit mask of the fields that have been read, by their position in the object.</summary>
    private ulong _read;

    public SchemaLog Log => log;

    public bool Has(ReadOnlySpan<byte> name) => json.TryGetProperty(name, out _);

    /// <summary>Whether a field is an object that has both fields, with any value.</summary>
    public bool Has(ReadOnlySpan<byte> name, ReadOnlySpan<byte> first, ReadOnlySpan<byte> second) =>
        json.TryGetProperty(name, out var inner)
        && inner.ValueKind == JsonValueKind.Object
        && inner.TryGetProperty(first, out _)
        && inner.TryGetProperty(second, out _);

    /// <param name="camel">The camel-case name that CubeFS uses up to v3.5.3, if it differs.</param>
    public ulong? Unsigned(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel = default, Absent absent = Absent.Never) =>
        Find(name, camel, absent) is not { } value ? (IsZero(absent) ? 0 : null)
        : value.ValueKind == JsonValueKind.Number && value.TryGetUInt64(out var number) ? number
        : Mistyped<ulong>(name, camel);

    /// <summary>Reads a non-negative integer. A negative value makes the whole response invalid.</summary>
    public long? Count(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel = default, Absent absent = Absent.Never) =>
        Signed(name, camel, absent) is not < 0 and var count
            ? count
            : throw new InvalidBodyException($"{GetPath(name, camel)} is negative");

    /// <summary>Reads a count or size. An invalid value yields null, and the rest of the response stays
    /// valid.</summary>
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
        log.AddInvalid(GetPath(name, default));
        return null;
    }

    public long? Signed(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel = default, Absent absent = Absent.Never) =>
        Find(name, camel, absent) is not { } value ? (IsZero(absent) ? 0 : null)
        : value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) ? number
        : Mistyped<long>(name, camel);

    public bool? Flag(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel = default, Absent absent = Absent.Never) =>
        Find(name, camel, absent) is not { } value ? null
        : value.ValueKind is JsonValueKind.True or JsonValueKind.False ? value.GetBoolean()
        : Mistyped<bool>(name, camel);

    /// <summary>Reads a string, sanitized and truncated for use in labels, logs and pages.</summary>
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

    /// <summary>Reads a string that is never shown. A missing field or another type yields null.</summary>
    public string? FreeText(ReadOnlySpan<byte> name) =>
        Find(name, default, Absent.Anywhere) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    /// <summary>Reads the strings of an array. A missing field or another type yields an empty list.</summary>
    public IEnumerable<string> Texts(ReadOnlySpan<byte> name) =>
        Find(name, default, Absent.Anywhere) is { ValueKind: JsonValueKind.Array } list
            ? list.EnumerateArray()
                .Where(item => item.ValueKind == JsonValueKind.String)
                .Select(item => item.GetString()!)
            : [];

    public T? Object<T>(ReadOnlySpan<byte> name, Func<JsonFields, T?> read, Absent absent = Absent.Never)
        where T : class =>
        Find(name, default, absent, JsonValueKind.Object) is { } value
            ? new JsonFields(value, $"{GetPath(name, default)}.", log).ReadWith(read)
            : null;

    /// <summary>Reads an array of objects; JSON null counts as empty. If any row is not an object or lacks its key, the
    /// result is empty, because a partial list would give wrong counts.</summary>
    /// <param name="cut">Whether to drop rows beyond maxRows, instead of rejecting the response.</param>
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
        foreach (var row in list.EnumerateArray().Take(maxRows))
        {
            if (row.ValueKind != JsonValueKind.Object)
            {
                log.AddMissing(rowPath);
                return [];
            }
            if (new JsonFields(row, $"{rowPath}.", log).ReadWith(read) is { } value)
            {
                rows.Add(value);
            }
        }
        return rows.Count == list.GetArrayLength() - surplus ? rows.DrainToImmutable() : [];
    }

    /// <summary>Runs a parser on this object, then records every field that it did not read as unknown.</summary>
    public T? ReadWith<T>(Func<JsonFields, T?> read)
    {
        var result = read(this);
        if (log.IsStrict)
        {
            return result;
        }
        var position = 0;
        foreach (var field in json.EnumerateObject())
        {
            if (position < MaxTrackedFields && (_read >> position & 1) == 0)
            {
                log.AddUnknown(path, field.Name);
            }
            position++;
        }
        return result;
    }

    /// <summary>Finds a field, and logs it as missing if it is required or is not of the given kind.</summary>
    private JsonElement? Find(
        ReadOnlySpan<byte> name,
        ReadOnlySpan<byte> camel,
        Absent absent,
        JsonValueKind? kind = null
    )
    {
        JsonElement? found = null;
        var position = 0;
        foreach (var field in json.EnumerateObject())
        {
            if (field.NameEquals(name) || (!camel.IsEmpty && field.NameEquals(camel)))
            {
                if (found is not null)
                {
                    throw new InvalidBodyException($"{GetPath(name, camel)} comes twice");
                }
                found = field.Value;
                _read |= position < MaxTrackedFields ? 1UL << position : 0;
            }
            position++;
        }
        var isRequired = !absent.HasFlag(Absent.Anywhere) && !IsZero(absent);
        if (found is null ? isRequired : kind is not null && kind != found.Value.ValueKind)
        {
            log.AddMissing(GetPath(name, camel));
            return null;
        }
        return found;
    }

    private bool IsZero(Absent absent) => absent.HasFlag(Absent.WhenZero) && log.OmitsZeros;

    private T? Mistyped<T>(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel)
        where T : struct
    {
        log.AddMissing(GetPath(name, camel));
        return null;
    }

    private string GetPath(ReadOnlySpan<byte> name, ReadOnlySpan<byte> camel) =>
        path + Encoding.UTF8.GetString(camel.IsEmpty || log.Dialect == Dialect.SnakeCase ? name : camel);
}
