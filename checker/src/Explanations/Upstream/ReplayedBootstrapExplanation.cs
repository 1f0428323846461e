using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A known-issue rule for a node that reapplies the key bootstrap after a restart. It explains nonce epochs reset to 0
/// and the resulting refusal to start, but not a reused nonce.
/// </summary>
internal sealed record ReplayedBootstrapExplanation : IssueExplanation
{
    /// <summary>
    /// The signatures of the errors with which a node refuses to start because its nonce epoch is already registered.
    /// </summary>
    public ImmutableArray<string> Refusal { get; init; } = [];

    internal override void CheckParameters() => Parameters.CheckTexts(Refusal, "refusal");

    internal override void Apply(ExplanationContext context)
    {
        var evidence = context.Evidence;
        var stops = evidence.Stops.FindAll(stop => Refusal.Contains(evidence.SignatureOf(stop)));
        if (stops.Count == 0 && !evidence.Violations.Exists(IsAboutEpoch) && !context.Issue.IsProvoked)
            return;
        var (index, keys) = FindBootstrap(evidence.GetOrCreate(() => new RaftGroups(context.Run)).DefaultRun);
        if (index == 0)
            context.Decline("no captured Raft log holds the bootstrap");
        var replays = RaftStart.FindAll(evidence).FindAll(start => start.Applied < index && index <= start.Last);

        // The raft key keeps epoch 0 until its cutover, so only a reset of both keys is a sign.
        context.HasDiskEvidence |= context.Run.Disks.Any(disk => keys.All(key => EpochOf(disk, key) == 0)
            && replays.Exists(start => start.Node == disk.Node && start.Time < evidence.TimeOfCapture(disk.Label)));
        context.Excuse(finding => IsAboutEpoch(finding)
            && replays.Exists(start =>
                start.Node == finding.Node && start.Time - CauseFinder.LogPrecision <= evidence.TimeOf(finding))
            && keys.Any(key => finding.Key == $"keys.{key}.local_epoch" && EpochOf(context.Run, finding, key) == 0));

        var outages = new NodeOutages(context);
        foreach (var stop in stops)
        {
            if (!outages.TryContinue(stop, isExpected: true) && FollowsReplay(evidence, stop, replays, keys))
                outages.Begin(stop);
        }
    }

    private static bool IsAboutEpoch(Finding finding) =>
        finding.Is(KeyStateKinds.EpochBehind, KeyStateKinds.SidecarFell);

    /// <summary>
    /// Checks whether the node's previous start replayed the bootstrap entry, and the storage key has not been rotated.
    /// </summary>
    private static bool FollowsReplay(RunEvidence evidence, Finding stop, List<RaftStart> replays, HashSet<uint> keys)
    {
        var time = evidence.TimeOf(stop);
        var previous = RaftStart.FindAll(evidence)
            .Where(start => start.Node == stop.Node && start.Time - Parameters.ToNanoseconds(1) <= time)
            .SkipLast(1)
            .LastOrDefault();
        return previous is not null && replays.Contains(previous) && !evidence.Run.Timeline.Any(entry =>
            entry.Time < time && entry.Data is RolloutEnded { StorageKey: { } key } && !keys.Contains(key));
    }

    private static (ulong Index, HashSet<uint> Keys) FindBootstrap(RunRecord group)
    {
        using var keys = new DiskKeys(group);
        var (log, index, ids) = (CommittedLog.Of(group), 0UL, new HashSet<uint>());
        foreach (var image in group.Disks.TakeWhile(_ => index == 0))
        {
            DiskWalk.Entries(image, new AuditNotes(), entry =>
            {
                if (index != 0 || !log.IsCommitted(entry)
                    || OpenedEntries.EncryptionOf(entry, keys) is not { Kind: EncryptionEntryKind.Bootstrap } bootstrap)
                    return;
                index = entry.Index;
                ids.UnionWith(bootstrap.Registrations.Select(writer => writer.KeyId).Append(bootstrap.KeyId));
            });
        }

        return (index, ids);
    }

    /// <summary>
    /// Returns a data key's nonce epoch in the sidecar that a finding concerns, read from a disk capture or the
    /// timeline.
    /// </summary>
    private static long? EpochOf(RunRecord run, Finding finding, uint key)
    {
        if (run.Disks.FirstOrDefault(image => (image.Node, image.Label) == (finding.Node, finding.Capture)) is { } disk)
            return EpochOf(disk, key);
        return run.Timeline.Where(entry => entry.Time == finding.Time).Select(entry => entry.Data)
            .OfType<EpochsKept>().FirstOrDefault()?.Sidecar.GetValueOrDefault(key);
    }

    private static long? EpochOf(DiskImage disk, uint key) => SidecarFile.Of(disk) is { } file
        ? SidecarReader.Read(file, out _)?.Keys.GetValueOrDefault(key)?.LocalEpoch
        : null;
}
