using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>The per-node sessions of one client that always sends to the current leader.</summary>
internal sealed class LeaderSessions(RequestPolicy policy, IWorkload workload, HistoryLog history, ProcessNumbers numbers)
    : IAsyncDisposable
{
    private readonly Dictionary<INode, ClientSession> _sessions = [];

    /// <summary>The session on the node that leads now; null if none does.</summary>
    public async Task<ClientSession?> FindAsync() => await policy.Leader.RefreshAsync() is { } leader ? At(leader) : null;

    private ClientSession At(INode node)
    {
        if (!_sessions.TryGetValue(node, out var session))
            _sessions[node] = session = new ClientSession(node, workload, history, numbers) { Policy = policy };
        return session;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var session in _sessions.Values)
            await session.DisposeAsync();
    }
}
