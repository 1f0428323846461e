using System.Collections.Immutable;
using Elastickv.Node.Admin;
using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Hosting.Jobs;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;
using Elastickv.Proto;

namespace Elastickv.Node.Hosting;

/// <summary>Exposes the node's on-disk sidecar and writer registry to the admin services.</summary>
internal sealed class EncryptionView(NodeOptions options, NodeCipher? cipher, IReadOnlyList<GroupHost> groups) : IEncryptionState
{
    private volatile StoreReport? _lastReport;

    public Func<IRowReader, IRowReader> CountedRows { get; init; } = rows => rows;

    public NodeIdentity Identity { get; } = NodeIdentity.Of(options.RaftId);

    public bool HasSidecarPath => options.SidecarPath.Length > 0;

    public KekWrapper? Kek => cipher?.Kek;

    public Keystore Keys => cipher?.Keys ?? new Keystore();

    /// <summary>
    /// Reads the sidecar. In the upstream profile, a process that uses raft epoch 0 reports 0 even if the file holds a
    /// higher epoch.
    /// </summary>
    public Sidecar? ReadSidecar()
    {
        var sidecar = HasSidecarPath ? new SidecarFile(options.SidecarPath).Read() : null;
        return options.Profile == NodeProfile.Upstream && cipher?.PinnedEpoch(Purpose.Raft) == 0
            && sidecar is { ActiveRaft: not 0 and var id }
            ? sidecar.WithKey(id, sidecar.Keys[id] with { LocalEpoch = 0 })
            : sidecar;
    }

    public ulong KeyChangeIndex => cipher?.Sidecar.RaftAppliedIndex ?? 0;

    public WriterRow? FindWriter(uint dekId, ushort nodeId16) =>
        WriterRegistry.Find(groups[0].Engine.Rows, dekId, nodeId16);

    public int Groups => groups.Count;

    public IEnumerable<string> MembersOfOtherGroups =>
        groups.Skip(1).SelectMany(group => group.Consensus.Status.Members, (_, member) => member.Id);

    public EncryptionCounters Counters => cipher is null ? EncryptionCounters.None : new EncryptionCounters(
        cipher.Values.Failures.Counts,
        new[] { Purpose.Storage, Purpose.Raft }.Where(purpose => cipher.Sidecar.Active(purpose) != 0)
            .ToImmutableSortedDictionary(cipher.Sidecar.Active, cipher.WritesUnderKey),
        _lastReport?.ValuesPerDek.ToImmutableSortedDictionary() ?? EncryptionCounters.None.ValuesPerKey)
    {
        LastProposedPerRaftKey = cipher.LastProposedPerKey,
        Unwraps = cipher.Kek.Times,
    };

    public StoreReport VerifyStore()
    {
        var report = new StoreVerification(cipher, CountedRows).Run(groups);
        report.FullNodeId = Identity.FullId;
        _lastReport = report;
        return report;
    }

    public RewriteProgress Rewrite(int? rowsPerSecond) => groups
        .Select(group => group.Rewrite?.Start(rowsPerSecond ?? RewriteJob.DefaultRate)
            ?? throw new InvalidOperationException("this node takes no part in encryption"))
        .Aggregate((all, one) => new RewriteProgress(
            all.IsFinished && one.IsFinished,
            all.Examined + one.Examined,
            all.Rewritten + one.Rewritten,
            all.Error ?? one.Error));
}
