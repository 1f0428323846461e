using System.Net.Sockets;
using StackExchange.Redis;

namespace Elastickv.Jepsen.Workloads.Redis.Multiplexers;

/// <summary>Recognizes and summarizes StackExchange.Redis's server and connection exceptions.</summary>
internal static class LibraryFailure
{
    public static bool Is(Exception e) =>
        e is RedisException or TimeoutException or OperationCanceledException or SocketException or IOException or ObjectDisposedException;

    /// <summary>Returns a one-line description of an exception, without the library's lengthy diagnostics.</summary>
    public static string Describe(Exception e) => e switch
    {
        SocketException socket => $"{socket.SocketErrorCode}",
        OperationCanceledException or TimeoutException => "timeout",
        RedisConnectionException { InnerException: SocketException socket } => $"{socket.SocketErrorCode}",
        RedisConnectionException connection => $"{connection.FailureType}, {connection.CommandStatus}",
        _ => e.Message,
    };
}
