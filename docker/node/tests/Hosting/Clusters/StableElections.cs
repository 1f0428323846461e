using System.Collections.Concurrent;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Tests.Hosting.Clusters;

/// <summary>
/// Keeps a stalled thread or disk from deposing a leader. Election timeouts are stretched, and run at their configured
/// speed only while a group has no leader, or a leader hands over.
/// </summary>
internal sealed class StableElections
{
    private const int Stretch = 300;
    private readonly ConcurrentDictionary<(int Node, int Group), RaftCore> _cores = new();

    /// <summary>Returns the seams for one start of a node.</summary>
    public NodeSeams Join(int node, NodeSeams seams)
    {
        var groups = 0;
        return seams with
        {
            Core = (config, initial, random) => seams.Core(Stretched(config), initial, random),
            Loop = context =>
            {
                var group = groups++;
                var core = _cores[(node, group)] = context.Core;
                return seams.Loop(context) with
                {
                    Ticks = due => HasLeader(group) && !core.IsTransferring ? due : due * Stretch,
                };
            },
        };
    }

    public void Leave(int node)
    {
        foreach (var key in _cores.Keys.Where(key => key.Node == node))
            _cores.TryRemove(key, out _);
    }

    private static RaftConfig Stretched(RaftConfig config) =>
        config with { ElectionTicks = config.ElectionTicks * Stretch, FoundingTicks = config.FoundingTicks * Stretch };

    private bool HasLeader(int group) => _cores.Any(core => core.Key.Group == group && core.Value.Role == Role.Leader);
}
