using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>
/// Adds a pause or partition to a node that already has another fault. Such overlaps are rare by chance, and clock skew
/// or a slow disk is often harmless while the node stays connected.
/// </summary>
internal sealed class StackedFaults(Draft draft, SwarmOffer offer)
{
    /// <summary>
    /// The number of entries that the other nodes must commit before the fault is healed. A fixed duration often ends
    /// before the isolated node misses a write.
    /// </summary>
    private const int Entries = 20;

    /// <summary>
    /// The probability of adding an overlapping fault to a node, drawn once for each other fault category.
    /// </summary>
    private const double StreamShare = 0.75;

    /// <summary>
    /// The probability of resetting connections during a partition, which discards data that TCP would deliver late.
    /// </summary>
    private const double ResetShare = 0.75;

    /// <summary>About how long clients wait for a request that was forwarded to a lost leader.</summary>
    private static readonly TimeSpan ClientTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The choices for the probability that an eligible fault is combined with others.</summary>
    private static readonly double[] Shares = [0, 0.5, 1, 1];

    private readonly ILookup<string, Fault> _kinds =
        offer.Faults.Where(Isolates).ToLookup(fault => fault.Stream, StringComparer.Ordinal);

    private readonly double _share = draft.Random.Pick(Shares);

    /// <summary>Randomly adds overlapping faults to a single-fault episode, and lengthens it to cover them.</summary>
    public Episode Extend(Episode episode, int stepsDone)
    {
        var first = episode.Parts[0];
        if (!CanStackOn(first) || !draft.Draw(_share))
            return episode;
        var begins = draft.Chance.Seconds(0.05, 0.3);
        var lasts = (draft.ElectionTimeout * 2) + ClientTimeout + draft.TimeOfEntries(Entries);
        var parts = _kinds.Where(stream => stream.Key != first.Fault.Stream && draft.Draw(StreamShare))
            .Select(stream => draft.PlanEpisode(draft.Random.Pick(stream.ToList())))
            .Where(added => draft.Moments.AllowsAfter(added, stepsDone))
            .Select(added => new EpisodePart(added.Parts[0].Fault, begins, lasts) { Entries = Entries })
            .ToList();
        if (parts.Count == 0 && !Isolates(first.Fault))
            return episode;

        // A fault that isolates ends like the stacked ones. Any other is to be still in force when the node is back.
        first = Isolates(first.Fault)
            ? first with { Lasts = lasts, Entries = Entries }
            : first with { Lasts = begins + lasts + draft.ElectionTimeout };
        var isPartitioned = parts.Append(first).Any(part => part.Fault is { DisablesNodes: true, StopsNodes: false });
        if (isPartitioned && offer.Reset is { } reset && draft.Draw(ResetShare)
            && draft.Moments.AllowsAfter(Episode.Of(reset, TimeSpan.Zero), stepsDone))
        {
            parts.Add(new EpisodePart(reset, begins, TimeSpan.Zero));
        }

        return episode with { Parts = [first, .. parts] };
    }

    /// <summary>
    /// Schedules the extra faults that <see cref="Extend"/> added to an episode, on the same node as the episode's
    /// first fault.
    /// </summary>
    /// <returns>The ids of their heal steps.</returns>
    public List<string> Add(Episode episode, DraftFault first) =>
        [.. episode.Parts.Skip(1).Select(part => Add(part, first).EndId)];

    /// <summary>Checks whether a fault disconnects or pauses a node without losing its in-memory state.</summary>
    private static bool Isolates(Fault fault) =>
        fault is { DisablesNodes: true, RestartsNodes: false, ForcesSnapshot: false, NeedsEncryption: false }
            and { RunsAlone: false };

    /// <summary>
    /// Checks whether other faults can be stacked on this one: it must be a lasting pause, or clock, disk or link
    /// fault, on one node.
    /// </summary>
    private static bool CanStackOn(EpisodePart part) =>
        part.Lasts > TimeSpan.Zero && part.Fault.Targets.Length == 1
        && (Isolates(part.Fault)
            || part.Fault is { DisablesNodes: false, Group: FaultGroup.Clock or FaultGroup.Disk or FaultGroup.Network });

    private DraftFault Add(EpisodePart part, DraftFault first)
    {
        // A reset comes halfway through, when the other nodes have a leader that has sent something.
        var entries = Isolates(part.Fault) ? 0 : Entries / 2;
        var when = new Trigger { After = [first.Id], Entries = entries, Delay = PlanBuilder.Round(part.Begins) };
        var aimed = part with { Fault = part.Fault with { Targets = [FaultTarget.SameAs(first.Id)] } };
        var episode = new Episode([aimed with { Begins = TimeSpan.Zero }], TimeSpan.Zero);
        return draft.AddFault(first.From + part.Begins, episode, when);
    }
}
