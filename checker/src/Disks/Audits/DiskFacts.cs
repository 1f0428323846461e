using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>The state of the encryption rollout, derived from only the disks and the KEK.</summary>
/// <param name="Sidecars">How many sidecars could be read.</param>
/// <param name="WrappedKeys">How many different wrapped keys they list.</param>
/// <param name="Keys">The keys that the KEK unwraps.</param>
/// <param name="StorageCutover">The Raft index above which values are sealed, 0 for none.</param>
/// <param name="RaftCutover">The Raft index above which the log is sealed, 0 for none.</param>
/// <param name="Phases">The phases that must have been reached, in their order.</param>
internal sealed record DiskFacts(
    int Sidecars,
    int WrappedKeys,
    ImmutableArray<KeyFact> Keys,
    ulong StorageCutover,
    ulong RaftCutover,
    ImmutableArray<string> Phases)
{
    /// <summary>The ids of the Raft groups that have a folder <c>group-N</c>, in ascending order.</summary>
    public ImmutableArray<ulong> Groups { get; init; } = [];

    /// <summary>
    /// The id of the default Raft group in <see cref="Groups"/>, or null. The cutover indexes refer to this group's
    /// log.
    /// </summary>
    public ulong? DefaultGroup { get; init; }

    /// <summary>Reads the rollout state from the sidecars, and the order of key rotations from the Raft logs.</summary>
    /// <param name="run">
    /// The disks and the KEK. The order of its canaries places rotations that the logs no longer contain.
    /// </param>
    public static DiskFacts Of(RunRecord run)
    {
        using var keys = new DiskKeys(run);
        var sidecars = run.Disks.Select(keys.SidecarOf).OfType<Sidecar>().ToList();
        var last = run.Disks.Where(image => image.Label == run.Disks[^1].Label).Select(keys.SidecarOf).OfType<Sidecar>().ToList();
        var groups = new RaftGroups(run);
        return new DiskFacts(
            sidecars.Count,
            sidecars.SelectMany(sidecar => sidecar.Keys.Values).Select(key => Convert.ToHexString(key.Wrapped.Span)).Distinct(StringComparer.Ordinal).Count(),
            [.. keys.Ring.Keys.Select(key => new KeyFact(key.Id, key.Purpose, last.Exists(sidecar => sidecar.ActiveStorage == key.Id || sidecar.ActiveRaft == key.Id)))],
            keys.StorageCutover,
            keys.RaftCutover,
            ShownPhases.Of(groups.DefaultRun, keys, sidecars))
        {
            Groups = [.. groups.All.Select(group => group.Id).OfType<ulong>()],
            DefaultGroup = groups.All.FirstOrDefault(group => group.IsDefault)?.Id,
        };
    }
}
