using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>
/// Checks the admin calls that one fault sent concurrently. The expected state is derived from the acknowledged calls;
/// refused ones must change nothing. If all were refused, nothing was tested.
/// </summary>
internal sealed class RacedCalls(RunRecord run, List<RunEvent> race)
{
    private const string Separator = ", ";

    /// <summary>
    /// The number of membership change rounds: additions, then removals. Every node lists the members after each.
    /// </summary>
    private const int Rounds = 2;

    private int Groups => run.Timeline.Max(
        entry => (entry.Data as GroupLeaderSeen)?.Group ?? (entry.Data as MemberChangeAcknowledged)?.Group ?? 1);

    public static IEnumerable<RacedCalls> FindAll(RunRecord run) =>
        from entry in run.Timeline
        where entry.Data is CallsRaced || (NameProbe(entry) is { } name && Probes.Find(name) is { IsConcurrent: true })
        where entry.Kind == EffectObserved.Kind
        group entry by (entry.Name, ListStarts(run, entry.Name).Count(start => start.Time <= entry.Time)) into race
        select new RacedCalls(run, [.. race]);

    /// <summary>Checks whether an answer must be evaluated together with those of its concurrent calls.</summary>
    public static bool Decides(ProbeAnswered answer) => answer.Probe == OperatorProbes.Members.Name
        || (answer.Result == ProbeResult.Refused && Probes.Find(answer.Probe) is { IsConcurrent: true });

    /// <summary>The members that a node must list after these changes of one group.</summary>
    public static string ExpectMembers(IEnumerable<string> founders, IEnumerable<MemberChangeAcknowledged> changes) =>
        FormatMembers(founders.Concat(changes.GroupBy(change => change.Member, StringComparer.Ordinal)
            .Where(same => !same.Last().IsRemoval).Select(same => NameLearner(same.Key))));

    public static string FormatMembers(IEnumerable<string> members) =>
        string.Join(Separator, members.Order(StringComparer.Ordinal));

    public static string NameLearner(string id) => $"{id} (learner)";

    public IEnumerable<(RunEvent, ProbeAnswered)> Check(Lazy<LoggedKeys> keys, Lazy<LoggedMembers> members)
    {
        foreach (var calls in race.GroupBy(NameProbe, StringComparer.Ordinal))
        {
            if (calls.FirstOrDefault(IsRefused) is not { Data: ProbeAnswered refusal } first)
                continue;
            // A call without a reply may have done anything.
            EventData? change = race.Exists(IsUnanswered) ? null
                : calls.Key == OperatorProbes.KeyChange.Name ? FindKeyChange(keys.Value)
                : calls.Key == OperatorProbes.MemberChange.Name ? FindAddition(members.Value)
                : null;
            if (change is not null)
            {
                yield return (
                    first, refusal with { Answer = $"{refusal.Answer}; yet the log has {change.Describe()}" });
            }
            else if (calls.All(IsRefused))
            {
                var why = $"all were refused: {refusal.Answer}";
                yield return (first, refusal with { Result = ProbeResult.Inconclusive, Answer = why });
            }
        }

        foreach (var lists in race.Where(IsList).GroupBy(entry => entry.Nodes[0], StringComparer.Ordinal))
        {
            foreach (var answer in CheckLists(lists))
                yield return answer;
        }
    }

    private static IEnumerable<RunEvent> ListStarts(RunRecord run, string fault) =>
        run.Timeline.Where(entry => entry.Kind == RunEventKind.FaultBegin && entry.Name == fault);

    private static bool IsRefused(RunEvent entry) => entry.Data is ProbeAnswered { Result: ProbeResult.Refused };

    private static bool IsUnanswered(RunEvent entry) =>
        entry.Data is ProbeAnswered { Result: ProbeResult.Inconclusive };

    private static bool IsList(RunEvent entry) =>
        entry.Data is ProbeAnswered list && list.Probe == OperatorProbes.Members.Name;

    private static string? NameProbe(RunEvent entry) => entry.Data switch
    {
        ProbeAnswered answer => answer.Probe,
        KeysReported reply => reply.Probe,
        KeyChangeAcknowledged reply => reply.Probe,
        MemberChangeAcknowledged => OperatorProbes.MemberChange.Name,
        _ => null,
    };

    /// <summary>
    /// Finds a key change that was logged during the concurrent admin calls but never acknowledged. Older recordings
    /// give the log range in a <c>KeysReported</c> event.
    /// </summary>
    private KeyChangeAcknowledged? FindKeyChange(LoggedKeys log)
    {
        var range = race
            .Select(entry => entry.Data is KeysReported read ? new CallsRaced(read.From, read.Until) : entry.Data)
            .OfType<CallsRaced>().FirstOrDefault();
        return log.ListChanges().FirstOrDefault(logged => logged.Index > range?.From && logged.Index <= range.Until
            && !race.Exists(entry => entry.Data is KeyChangeAcknowledged reply && reply.Change == logged.Change));
    }

    /// <summary>
    /// Finds a learner addition that is in the Raft log but was never acknowledged. Returns null if the concurrent
    /// calls were cut short or repeated, since replies may be missing.
    /// </summary>
    private MemberChangeAcknowledged? FindAddition(LoggedMembers log) =>
        race.Count(IsList) < run.Nodes.Length * Groups * Rounds || ListStarts(run, race[0].Name).Skip(1).Any()
            ? null
            : OperatorProbes.Learners.SelectMany(log.ListAdditions).FirstOrDefault(logged => !race.Exists(
                entry => entry.Data is MemberChangeAcknowledged reply
                    && reply with { Index = logged.Index } == logged));

    /// <summary>
    /// Checks the member lists that one node reported. The lists do not name their Raft groups, so they are matched
    /// one-to-one with the expected memberships.
    /// </summary>
    private IEnumerable<(RunEvent, ProbeAnswered)> CheckLists(IEnumerable<RunEvent> ofNode)
    {
        var rounds = (
            from round in Enumerable.Range(0, Rounds)
            from id in Enumerable.Range(1, Groups)
            select race.FindAll(entry => entry.Data is MemberChangeAcknowledged change
                && change.Group == id && (round > 0 || !change.IsRemoval))).ToList();
        foreach (var entry in ofNode)
        {
            var list = (ProbeAnswered)entry.Data!;
            var founders = FindInitialMembers(entry, list);
            var shown = rounds.Where(changes => changes.TrueForAll(change => change.Time <= entry.Time))
                .MaxBy(changes => Expect(changes) == list.Answer) ?? [];
            rounds.Remove(shown);
            yield return (entry, list with { Expected = Expect(shown) });

            string Expect(List<RunEvent> changes) =>
                ExpectMembers(founders, changes.Select(change => (MemberChangeAcknowledged)change.Data!));
        }
    }

    /// <summary>
    /// Returns the cluster's members before the concurrent admin calls. They are the run's nodes, unless a fault
    /// changed the membership; then the leader's earlier list is used.
    /// </summary>
    private IEnumerable<string> FindInitialMembers(RunEvent entry, ProbeAnswered list) =>
        run.Timeline.Any(earlier => earlier.Time < entry.Time && earlier.Data is MembershipChanged)
            ? (list.Expected ?? "").Split(Separator)
                .Except(OperatorProbes.Learners.Select(NameLearner), StringComparer.Ordinal)
            : run.Nodes;
}
