using System.Net.Sockets;
using StackExchange.Redis;

namespace Elastickv.Jepsen.Workloads.Redis.Multiplexers;

/// <summary>
/// Monitors StackExchange.Redis's socket to detect failed connects and idle disconnects immediately. The library would
/// wait for seconds, or send a command whose outcome is then unknown.
/// </summary>
internal sealed class ConnectionWatch
{
    private readonly TaskCompletionSource<string> _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Socket? _socket;

    /// <summary>A task that completes with the reason when a connection attempt fails.</summary>
    public Task<string> Failed => _failed.Task;

    /// <summary>Whether the node has closed the connection and everything it sent is read.</summary>
    public bool HasHungUp
    {
        get
        {
            try
            {
                return _socket is { } socket && socket.Poll(0, SelectMode.SelectRead) && socket.Available == 0;
            }
            catch (Exception e) when (e is SocketException or ObjectDisposedException)
            {
                return true;
            }
        }
    }

    public void Watch(ConfigurationOptions options)
    {
        options.BeforeSocketConnect = (_, _, socket) => _socket = socket;
        options.ConnectionAttemptCompleted += (_, attempt) =>
        {
            if (!attempt.IsSuccess)
                _failed.TrySetResult(attempt.Exception is { } e ? LibraryFailure.Describe(e) : $"{attempt.Stage}, {attempt.FailureType}");
        };
    }
}
