using ClustermgrExporter.Configuration;
using Microsoft.AspNetCore.Connections;

namespace ClustermgrExporter.Commands.Serve;

internal static class BindFailure
{
    /// <summary>Returns null if the exception is not a bind failure.</summary>
    /// <param name="all">The listen addresses, in the order in which they are bound.</param>
    public static string? Describe(Exception failure, IReadOnlyList<ListenAddress> all)
    {
        // The failed address is available only in the exception's message.
        var listen = all.FirstOrDefault(candidate => failure.Message.Contains($"{candidate}", StringComparison.Ordinal))
            ?? all.FirstOrDefault(candidate =>
                candidate.EndPoints.Any(point => failure.Message.Contains($"{point}", StringComparison.Ordinal))
                || (candidate.SocketPath is { } socket && failure.Message.Contains(socket, StringComparison.Ordinal))
            )
            ?? all[0];
        var address = all.Count == 1 || failure is IOException ? listen.ToString() : string.Join(" or ", all);
        if (listen.SocketPath is { } path && failure is IOException or SocketException or UnauthorizedAccessException)
        {
            return $"cannot listen at {listen}: {(failure.InnerException ?? failure).Message}; choose a path in a "
                + $"directory that this user may write, where no file is, and see what is there: ls -l {path}";
        }
        // Kestrel wraps AddressInUseException in an IOException, but passes other socket errors through.
        var code = failure switch
        {
            IOException { InnerException: AddressInUseException } => SocketError.AddressAlreadyInUse,
            SocketException e => e.SocketErrorCode,
            IOException => SocketError.SocketError,
            _ => SocketError.Success,
        };
        return code switch
        {
            SocketError.Success => null,
            SocketError.AddressAlreadyInUse => $"{address} is in use; choose another with --web.listen-address"
                + (listen.Port == 0 ? "" : $", or see who has it: ss -ltnp 'sport = :{listen.Port}'"),
            SocketError.AddressNotAvailable => $"cannot listen at {address}: this machine has no such address; "
                + $"choose one of its own with --web.listen-address, or :{listen.Port} for every one",
            SocketError.AccessDenied => $"cannot listen at {address}: this user may not use that port; choose one "
                + "above 1023 with --web.listen-address",
            _ => $"cannot listen at {address}: {failure.Message}; choose another with --web.listen-address",
        };
    }
}
