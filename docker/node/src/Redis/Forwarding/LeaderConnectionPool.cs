using System.Collections.Concurrent;
using Elastickv.Node.Redis.Configuration;

namespace Elastickv.Node.Redis.Forwarding;

/// <summary>Connections to one Redis address. Safe to use from any thread.</summary>
internal sealed class LeaderConnectionPool(string address, RedisServerOptions options) : IDisposable
{
    private readonly ConcurrentStack<LeaderConnection> _idle = new();
    private readonly SemaphoreSlim _slots = new(options.ConnectionsPerPeer);
    private volatile bool _isClosed;

    /// <summary>
    /// Takes an idle connection or dials a new one. Release it with <see cref="Return"/> or <see cref="Discard"/>.
    /// </summary>
    /// <exception cref="DialException">Dialing failed, or the pool is exhausted.</exception>
    public async ValueTask<LeaderConnection> RentAsync(CancellationToken cancellationToken)
    {
        if (!_slots.Wait(0, CancellationToken.None) && !await _slots.WaitAsync(options.DialLimit, cancellationToken))
            throw new DialException($"dial tcp {address}: all {options.ConnectionsPerPeer} connections are in use");
        try
        {
            return TakeIdle() ?? await DialAsync(cancellationToken);
        }
        catch
        {
            _slots.Release();
            throw;
        }
    }

    public void Return(LeaderConnection connection)
    {
        _idle.Push(connection);
        _slots.Release();
        if (_isClosed)
            CloseIdle();
    }

    /// <summary>Closes a connection that failed, and the idle ones, which will have failed with it.</summary>
    public void Discard(LeaderConnection connection)
    {
        connection.Dispose();
        _slots.Release();
        CloseIdle();
    }

    public void Dispose()
    {
        _isClosed = true;
        CloseIdle();
    }

    private LeaderConnection? TakeIdle()
    {
        while (_idle.TryPop(out LeaderConnection? connection))
        {
            if (connection.IsUsable)
                return connection;
            connection.Dispose();
        }

        return null;
    }

    private async Task<LeaderConnection> DialAsync(CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(options.DialLimit);
        return await LeaderConnection.DialAsync(address, options.Limits, limit.Token);
    }

    private void CloseIdle()
    {
        while (_idle.TryPop(out LeaderConnection? connection))
            connection.Dispose();
    }
}
