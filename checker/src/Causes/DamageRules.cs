using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// Attributes node stops and disk findings to the bug that caused them. For example, a node that runs without its keys
/// stores cleartext, diverges and halts, all from one bug.
/// </summary>
internal sealed class DamageRules(RunRecord run, NodeLogs logs, List<Clue> clues)
{
    /// <summary>
    /// The time after a forbidden admin call within which a node's halt is blamed on that call, in nanoseconds.
    /// </summary>
    private const long ApplyTime = 10_000_000_000;

    /// <summary>The root finding of each node that runs with wrong keys.</summary>
    private readonly Dictionary<string, Clue> _damaged = new(StringComparer.Ordinal);

    public void Apply()
    {
        foreach (var root in FindUnexplained(clue =>
            clue.Mechanism.Name is MechanismCatalogue.StartedInSpite or MechanismCatalogue.KeysMissed or "rebuilt-without-key"
            && clue.Node is not null))
            _damaged.TryAdd(root.Node!, root);
        FollowNarrowerStarts();
        FollowFailedRepairs();
        FollowForbiddenCalls();
        FindMissedKeys(clue => IsStop(clue) && IsAboutMissingKeys(clue.Finding));
        FollowDeaths();
        FindMissedKeys(IsSidecarLag);
        FollowDamage(clue => IsStop(clue) || IsSidecarLag(clue) || SpreadsToOtherNodes(clue) || clue.Finding.Capture is not null);
        FollowClearData();
    }

    /// <summary>Attributes still unexplained client anomalies to the nodes with wrong keys that served them.</summary>
    public void ApplyToClients() => FollowDamage(clue => clue.Mechanism.Scope == MechanismScope.Key);

    /// <summary>Whether a node's error says that it lacks a key or its sidecar.</summary>
    public static bool IsAboutMissingKeys(Finding stop) => LogLines.MissingKeys.IsMatch(stop.Variant ?? "");

    private static bool IsStop(Clue clue) => clue.Mechanism.Scope == MechanismScope.Node;

    /// <summary>
    /// Checks whether a finding is a halt of a running node, as opposed to a refusal to start or a panic.
    /// </summary>
    private static bool IsHalt(Clue clue) =>
        IsStop(clue) && clue.Mechanism.Name != MechanismCatalogue.NodeRefused && clue.Finding.Frames.IsEmpty;

    private static bool IsAboutEnvelopes(Clue clue) =>
        IsStop(clue) && clue.Finding.Variant?.Contains("envelope", StringComparison.Ordinal) == true;

    private static bool IsAboutStaleSidecar(Clue clue) =>
        clue.Finding.Variant?.Contains(LogLines.StaleSidecar, StringComparison.Ordinal) == true;

    private static bool IsSidecarLag(Clue clue) => MechanismCatalogue.IsSidecarLag(clue.Finding);

    private static void Follow(IEnumerable<Clue> followers, Clue root)
    {
        foreach (var clue in followers)
            clue.Follow(root);
    }

    /// <summary>The violations that no rule has explained yet.</summary>
    private List<Clue> FindUnexplained(Predicate<Clue> matches) => clues.FindAll(clue => clue.IsViolation && !clue.IsExplained && matches(clue));

    private List<List<Clue>> OpenGroups(Predicate<Clue> matches) =>
        [.. FindUnexplained(matches).GroupBy(clue => clue.Signature, StringComparer.Ordinal).Select(group => group.ToList())];

    /// <summary>
    /// Merges findings about starts that a node should have refused, keeping the more specific one as the cause. A node
    /// that starts with one required flag missing also starts with several missing.
    /// </summary>
    private void FollowNarrowerStarts()
    {
        var starts = FindUnexplained(clue => clue.Mechanism.Name == MechanismCatalogue.StartedInSpite);
        foreach (var start in starts)
        {
            if (starts.Find(other => other.Signature.StartsWith($"{start.Signature}: ", StringComparison.Ordinal)) is { } narrower)
                start.Follow(narrower);
        }
    }

    /// <summary>
    /// If a node still refuses to start after its key file was rebuilt, blames the failure that first stopped the node.
    /// </summary>
    private void FollowFailedRepairs()
    {
        var stops = FindUnexplained(IsStop);
        foreach (var repair in run.Timeline.Where(happened => happened.Name == RunNote.SidecarRebuilt))
        {
            var node = repair.Nodes.FirstOrDefault();
            var starts = run.Timeline
                .Where(happened => happened.Data is NodeStarted { Result: StartResult.Ready } && happened.Nodes.FirstOrDefault() == node)
                .ToList();
            var from = starts.FindLast(start => start.Time < repair.Time)?.Time ?? 0;
            var until = starts.Find(start => start.Time > repair.Time)?.Time ?? long.MaxValue;
            var outage = stops.FindAll(clue => clue.Node == node && clue.Time >= from && clue.Time < until);
            if (outage.Where(clue => clue.Time < repair.Time).MinBy(clue => clue.Time) is { } first)
                Follow(outage.Where(clue => clue.Time > repair.Time && clue.Signature != first.Signature).ToList(), first);
        }
    }

    private void FollowForbiddenCalls()
    {
        foreach (var call in FindUnexplained(clue => clue.Mechanism.Name == MechanismCatalogue.ForbiddenCallAccepted))
        {
            // A call is recorded with its reply, and a node may have applied it and halted before that.
            var sent = Period.Faults(run.Timeline)
                .FirstOrDefault(fault => fault.Name == call.Finding.Variant && fault.Covers(call.Time ?? -1))?.Begin;
            foreach (var stops in OpenGroups(IsStop))
            {
                if (stops.MinBy(clue => clue.Time) is { } first
                    && IsHalt(first)
                    && first.Time >= (sent ?? call.Time)
                    && first.Time - call.Time <= ApplyTime)
                    Follow(stops, call);
            }
        }
    }

    /// <summary>
    /// Blames missing keys on a skipped key change, if every affected node joined as a new member or caught up by
    /// snapshot.
    /// </summary>
    private void FindMissedKeys(Predicate<Clue> lacksKeys)
    {
        foreach (var group in OpenGroups(clue => lacksKeys(clue) && clue.Node is not null && !IsDamagedOtherwise(clue.Node)))
        {
            var ways = group.GroupBy(clue => clue.Node!, StringComparer.Ordinal).ToDictionary(
                node => node.Key, node => HowItCaughtUp(node.Key, node.Min(TimeOf)), StringComparer.Ordinal);
            if (ways.ContainsValue(null))
                continue;
            foreach (var clue in group)
            {
                var way = ways[clue.Node!];
                clue.Signature = Signatures.Join(MechanismCatalogue.KeysMissed, way);
                clue.Title = way == "newcomer"
                    ? "a new member never got the keys"
                    : "a node that caught up by snapshot missed a change of keys";
                _damaged.TryAdd(clue.Node!, clue);
            }
        }
    }

    private bool IsDamagedOtherwise(string node) => _damaged.TryGetValue(node, out var root) && root.Title is null;

    private long? TimeOf(Clue clue) => clue.Time
        ?? run.Timeline.LastOrDefault(entry => entry.Kind == RunEventKind.Capture && entry.Name == clue.Finding.Capture)?.Time;

    /// <summary>
    /// Returns <c>newcomer</c> if the node had joined as a new member by the time <c>shown</c>, <c>snapshot</c> if it
    /// installed a snapshot, or else null.
    /// </summary>
    private string? HowItCaughtUp(string node, long? shown = null)
    {
        var events = run.Timeline.Where(happened => happened.Nodes.FirstOrDefault() == node).ToList();
        if (events.Exists(happened => !(happened.Time > shown)
            && happened is { Name: StartReason.Newcomer, Data: NodeStarted { Result: StartResult.Ready } }))
            return "newcomer";
        var installed = events.Exists(
            happened => happened.Data is SnapshotInstalled or RaftObserved { Change: RaftChange.SnapshotInstalled });
        return installed || logs.FindRestoredSnapshots(node).Any() ? "snapshot" : null;
    }

    /// <summary>Attributes an outdated sidecar (key file) to its node having stopped and never restarted.</summary>
    private void FollowDeaths()
    {
        foreach (var clue in FindUnexplained(clue => IsSidecarLag(clue) && !_damaged.ContainsKey(clue.Node ?? "")))
        {
            if (OutageRules.FindLastStop(run, clues, clue.Node) is { } stop)
                clue.Follow(stop);
        }
    }

    private void FollowDamage(Predicate<Clue> matches)
    {
        if (_damaged.Values.FirstOrDefault() is not { } anyRoot)
            return;
        foreach (var group in OpenGroups(clue => matches(clue) && CanResultFromDamage(clue)))
        {
            var isSpread = group.Exists(SpreadsToOtherNodes);
            if (IsStop(group[0]) && !group.Exists(clue => IsHalt(clue) || IsAboutMissingKeys(clue.Finding) || IsAboutStaleSidecar(clue)))
                continue;

            // A finding that also occurs on intact nodes is a separate bug.
            if (!isSpread && !group.TrueForAll(clue => _damaged.ContainsKey(clue.Node ?? "")))
                continue;
            foreach (var clue in group)
                clue.Follow(_damaged.GetValueOrDefault(clue.Node ?? "", anyRoot));
        }
    }

    private bool CanResultFromDamage(Clue clue) =>
        !_damaged.ContainsValue(clue) && clue.Mechanism.Name is not (MechanismCatalogue.WriteTwice or MechanismCatalogue.KeysMissed);

    /// <summary>
    /// Checks whether a node without keys could cause this finding on other nodes, by diverging from them or by
    /// replicating entries that they cannot decrypt.
    /// </summary>
    private static bool SpreadsToOtherNodes(Clue clue) =>
        clue.Mechanism.Scope == MechanismScope.Replicas || clue.Finding.Kind == KeyStateKinds.SidecarDiffers || clue.Signature == Signatures.ClearLog
        || IsAboutEnvelopes(clue) || (clue.Mechanism.Name == MechanismCatalogue.KeepsFailing && IsAboutMissingKeys(clue.Finding));

    /// <summary>
    /// Links cleartext findings to their cause. Cleartext in a store explains cleartext in snapshots. A snapshot is the
    /// cause instead if every affected node joined later or installed a snapshot. A cleartext or corrupt log entry
    /// explains halts on envelope errors.
    /// </summary>
    private void FollowClearData()
    {
        var (stores, snapshots) = (FindUnexplained(clue => clue.Signature == Signatures.ClearStore), FindUnexplained(clue => clue.Signature == Signatures.ClearSnapshots));
        var origin = snapshots.Find(snapshot => snapshot.Node is not null && !stores.Exists(store => store.Node == snapshot.Node));
        if (origin is not null && stores.TrueForAll(store => store.Node is { } node && HowItCaughtUp(node) is not null))
            Follow(stores, origin);
        else if (stores is [var store, ..])
            Follow(snapshots, store);
        if (FindUnexplained(clue => clue.Signature is Signatures.ClearLog or Signatures.CorruptEntry) is [var entry, ..])
            Follow(FindUnexplained(IsAboutEnvelopes), entry);
    }
}
