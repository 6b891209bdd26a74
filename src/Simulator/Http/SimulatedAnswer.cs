using System.Text.Encodings.Web;

namespace ClustermgrSimulator.Http;

public enum Delivery
{
    Whole,

    /// <summary>The connection is refused, because no process is listening.</summary>
    Refused,

    /// <summary>The connection is reset, because the process died during the request.</summary>
    Reset,

    /// <summary>The full length is announced, but the connection is closed after half of the body.</summary>
    Half,

    /// <summary>The body is sent at one byte per second.</summary>
    Trickle,
}

/// <param name="Status">The HTTP status. CubeFS also uses codes above 599.</param>
public sealed record SimulatedAnswer(int Status, string? ContentType, ReadOnlyMemory<byte> Body)
{
    private static readonly JsonSerializerOptions JsonOptions = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public Delivery Delivery { get; init; } = Delivery.Whole;

    internal static SimulatedAnswer Refused { get; } = new(0, null, default) { Delivery = Delivery.Refused };

    internal static SimulatedAnswer Reset { get; } = new(0, null, default) { Delivery = Delivery.Reset };

    internal static SimulatedAnswer IllegalArguments { get; } = Error(400, "Illegal Arguments");

    internal static SimulatedAnswer ProposeError { get; } = Error(906, "raft propose error");

    internal static SimulatedAnswer UnknownPath { get; } = new(404, "text/plain", "404 page not found\n"u8.ToArray());

    internal static SimulatedAnswer Empty(int status) => new(status, null, default);

    internal static SimulatedAnswer Json(int status, string json) =>
        new(status, "application/json", Encoding.UTF8.GetBytes(json));

    internal static SimulatedAnswer Json(JsonNode json, int status = 200) =>
        Json(status, json.ToJsonString(JsonOptions));

    internal static SimulatedAnswer Error(int status, string error) => Json(status, "{\"error\":\"" + error + "\"}");
}
