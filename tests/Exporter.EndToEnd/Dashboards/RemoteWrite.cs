using System.Buffers;
using System.Buffers.Binary;

namespace ClustermgrExporter.EndToEnd.Dashboards;

/// <summary>Encodes a request of Prometheus' remote write protocol: protobuf in a Snappy block.</summary>
internal static class RemoteWrite
{
    /// <summary>The value with which Prometheus marks the end of a series.</summary>
    public static readonly double Stale = BitConverter.UInt64BitsToDouble(0x7ff0000000000002);

    public static ByteArrayContent Encode(
        IEnumerable<(string Name, string Value)> labels,
        IEnumerable<(long Second, double Value)> samples
    )
    {
        var series = new ArrayBufferWriter<byte>();
        var field = new ArrayBufferWriter<byte>();
        foreach (var (name, value) in labels.OrderBy(label => label.Name, StringComparer.Ordinal))
        {
            field.ResetWrittenCount();
            WriteField(field, 1, Encoding.UTF8.GetBytes(name));
            WriteField(field, 2, Encoding.UTF8.GetBytes(value));
            WriteField(series, 1, field.WrittenSpan);
        }
        foreach (var (second, value) in samples)
        {
            field.ResetWrittenCount();
            WriteVarint(field, (1 << 3) | 1); // field 1, with 64 bits
            BinaryPrimitives.WriteDoubleLittleEndian(field.GetSpan(8), value);
            field.Advance(8);
            WriteVarint(field, 2 << 3); // field 2, a varint
            WriteVarint(field, second * 1000);
            WriteField(series, 2, field.WrittenSpan);
        }
        var request = new ArrayBufferWriter<byte>();
        WriteField(request, 1, series.WrittenSpan);
        return new(WrapInSnappy(request.WrittenSpan));
    }

    /// <summary>Returns a block with one uncompressed literal.</summary>
    private static byte[] WrapInSnappy(ReadOnlySpan<byte> data)
    {
        var block = new ArrayBufferWriter<byte>(data.Length + 16);
        WriteVarint(block, data.Length);
        block.Write<byte>([63 << 2]); // a literal whose length follows in four bytes
        BinaryPrimitives.WriteInt32LittleEndian(block.GetSpan(4), data.Length - 1);
        block.Advance(4);
        block.Write(data);
        return block.WrittenSpan.ToArray();
    }

    private static void WriteField(ArrayBufferWriter<byte> to, int number, ReadOnlySpan<byte> content)
    {
        WriteVarint(to, (number << 3) | 2);
        WriteVarint(to, content.Length);
        to.Write(content);
    }

    private static void WriteVarint(ArrayBufferWriter<byte> to, long value)
    {
        var bytes = to.GetSpan(10);
        var count = 0;
        for (; value >= 0x80; value >>= 7)
        {
            bytes[count++] = (byte)((value & 0x7f) | 0x80);
        }
        bytes[count++] = (byte)value;
        to.Advance(count);
    }
}
