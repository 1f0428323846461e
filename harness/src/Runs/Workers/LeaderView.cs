using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>The clients' cached view of the current leader, refreshed on demand. Thread-safe.</summary>
/// <param name="pollInterval">The age at which the view is refreshed.</param>
internal sealed class LeaderView(IClusterControl control, TimeSpan pollInterval, TimeProvider time)
{
    /// <summary>
    /// The age at which the cached leader is no longer trusted. A poll takes a second if a node hangs.
    /// </summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1.5);

    private readonly Lock _lock = new();
    private Task<INode?>? _poll;
    private INode? _leader;
    private long _polledAt = time.GetTimestamp();

    /// <summary>The result of the last poll, however old.</summary>
    public INode? LastKnown
    {
        get
        {
            lock (_lock)
                return _leader;
        }
    }

    /// <summary>Whether a recent poll found that this node leads. Never waits.</summary>
    public bool Leads(INode node)
    {
        lock (_lock)
        {
            var age = time.GetElapsedTime(_polledAt);
            if (age >= pollInterval)
                _ = RefreshAsync();
            return _leader == node && age < MaxAge;
        }
    }

    /// <summary>Clears the cached leader until the next poll completes.</summary>
    public void Invalidate()
    {
        lock (_lock)
            _leader = null;
    }

    /// <summary>Polls now, or joins the poll that is under way.</summary>
    public Task<INode?> RefreshAsync()
    {
        lock (_lock)
            return _poll is { IsCompleted: false } ? _poll : _poll = Task.Run(PollAsync);
    }

    private async Task<INode?> PollAsync()
    {
        var leader = await control.FindLeaderAsync(TimeSpan.Zero, CancellationToken.None);
        lock (_lock)
            (_leader, _polledAt) = (leader, time.GetTimestamp());
        return leader;
    }
}
