namespace Elastickv.Jepsen.Harness.Clusters.Links;

/// <summary>Delays chosen messages between nodes until it is disposed. Heartbeats and all others pass.</summary>
/// <remarks>Once an append is held, every later one is, so that nothing from that entry on can commit.</remarks>
/// <param name="isAwaited">Chooses the messages. It is called from several threads.</param>
internal sealed class MessageHold(Func<PeerMessage, bool> isAwaited) : IDisposable
{
    private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile PeerMessage? _caught;

    /// <summary>Whether a chosen request passes, and all that comes back on its connection waits instead.</summary>
    public bool HoldsReply { get; init; }

    public bool HasCaught => _caught is not null;

    public Task Released => _released.Task;

    public bool Catches(PeerMessage message)
    {
        var followsHeld = _caught is PeerMessage.Append && message is PeerMessage.Append;
        if (Released.IsCompleted || !(followsHeld || isAwaited(message)))
            return false;
        _caught = message;
        return true;
    }

    public void Dispose() => _released.TrySetResult();
}
