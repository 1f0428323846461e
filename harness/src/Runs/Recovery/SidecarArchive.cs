using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Archives each node's sidecars by applied index, so that a fault can restore a stale one. Also tracks what the node
/// has applied, since a rebuilt or snapshot-supplied sidecar can be ahead of its store.
/// </summary>
internal sealed class SidecarArchive(IClusterControl control, RunClock clock) : ISidecarArchive
{
    private const int MaxCopies = 64;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>How long after a node reports an entry as applied it is assumed to be durable.</summary>
    private static readonly TimeSpan Settled = TimeSpan.FromSeconds(1);

    /// <summary>How long a fault waits for a node to apply the entries that its sidecar covers.</summary>
    private static readonly TimeSpan SettleTimeout = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, ImmutableList<SidecarCopy>> _copies = new(StringComparer.Ordinal);

    public async Task WatchAsync(ICluster cluster, CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            await Task.WhenAll(cluster.Nodes.Select(node => PollAsync(node, cancellationToken)));
            await Task.Delay(PollInterval, clock.Time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public async Task SettleAsync(INode node, CancellationToken cancellationToken)
    {
        await PollAsync(node, cancellationToken);
        if (CopiesOf(node.Id) is [_, .., var newest])
            await SettleAsync(node, newest.AppliedIndex, cancellationToken);
    }

    public async Task<bool> SettleFirstAsync(INode node, CancellationToken cancellationToken)
    {
        await PollAsync(node, cancellationToken);
        return CopiesOf(node.Id) is [var first, ..] && await SettleAsync(node, first.AppliedIndex, cancellationToken);
    }

    public void Forget(INode node) => _copies.TryRemove(node.Id, out _);

    public SidecarCopy? Older(string node)
    {
        // A rebuilt sidecar has a higher index than the one before it, which may lack no step all the same.
        var settled = CopiesOf(node).FindAll(IsSettled);
        return settled.FindLast(copy => !HaveSameSteps(copy, settled[^1]));
    }

    /// <summary>Archives a sidecar if it is valid and has a higher applied index than the earlier ones.</summary>
    internal void Add(string node, byte[]? content)
    {
        if (content is null || AppliedIndex(content) is not { } index || index == 0)
            return;
        var copy = new SidecarCopy(index, content);
        _copies.AddOrUpdate(node, [copy], (_, copies) => copies.Count < MaxCopies && (copies.IsEmpty || index > copies[^1].AppliedIndex) ? copies.Add(copy) : copies);
    }

    /// <summary>Remembers that a node has applied everything up to an entry.</summary>
    internal void Confirm(string node, ulong applied) =>
        _copies.AddOrUpdate(node, [], (_, copies) => copies.ConvertAll(copy => copy.Applied is null && copy.AppliedIndex <= applied ? copy with { Applied = clock.Elapsed } : copy));

    private ImmutableList<SidecarCopy> CopiesOf(string node) => _copies.GetValueOrDefault(node, []);

    private bool IsSettled(SidecarCopy copy) => copy.Applied is { } since && clock.Elapsed - since >= Settled;

    /// <summary>
    /// Archives the node's current sidecar, and queries its applied index if any copy is unconfirmed.
    /// </summary>
    private async Task PollAsync(INode node, CancellationToken cancellationToken)
    {
        Add(node.Id, await node.ReadSidecarAsync(cancellationToken));
        if (node.State != NodeState.Running || CopiesOf(node.Id).TrueForAll(copy => copy.Applied is not null))
            return;
        // If the node does not respond, the next poll retries.
        if (await control.FindPositionAsync(node, RequestTimeout, cancellationToken) is { } position)
            Confirm(node.Id, position.Applied);
    }

    /// <summary>Waits until the node has durably applied the sidecar's index. Returns false on timeout.</summary>
    private Task<bool> SettleAsync(INode node, ulong index, CancellationToken cancellationToken) => Repeat.UntilAsync(
        async stop =>
        {
            await PollAsync(node, stop);
            return CopiesOf(node.Id).Exists(copy => copy.AppliedIndex == index && IsSettled(copy));
        },
        PollInterval / 4, SettleTimeout, clock.Time, cancellationToken);

    /// <summary>Whether two sidecars differ in nothing but their applied index and their epochs.</summary>
    private static bool HaveSameSteps(SidecarCopy first, SidecarCopy second) =>
        SidecarContent.Parse(first.Content) is { } one && SidecarContent.Parse(second.Content) is { } other
        && (one.StorageEnvelopeActive, one.RaftCutover) == (other.StorageEnvelopeActive, other.RaftCutover)
        && (one.ActiveStorage, one.ActiveRaft, one.Keys.Count) == (other.ActiveStorage, other.ActiveRaft, other.Keys.Count)
        && one.Keys.All(key => other.Keys.TryGetValue(key.Key, out var same) && key.Value.Wrapped.Span.SequenceEqual(same.Wrapped.Span));

    private static ulong? AppliedIndex(byte[] content) => SidecarContent.Parse(content)?.RaftAppliedIndex;
}
