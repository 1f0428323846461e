using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>
/// Measures how many writes and planned request pairs overlapped, since without contention even a store with no
/// concurrency control passes. It can be inconclusive but never invalid.
/// </summary>
internal sealed class CollisionChecker(
    ImmutableArray<MixPart> parts, ImmutableArray<Avoidance> avoid, ImmutableArray<RaceFile> races, bool isDense)
    : IChecker
{
    private const int MostNamed = 5;

    /// <summary>
    /// A maximum-rate run needs one in 25 planned request pairs to overlap, and normally at least 20 pairs. On two
    /// cores, about one pair in four overlaps.
    /// </summary>
    private const int PairsPerNeeded = 25, FewestPairs = 20;

    public string Name => PairCounts.Checker;

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var counts = ImmutableSortedDictionary.CreateBuilder<string, long>(StringComparer.Ordinal);
        var (doubts, untested, lonely) = (new List<Finding>(), new List<Untested>(), new List<string>());
        foreach (var part in parts)
        {
            var name = part.Kind.Name;
            var requests = ListRequests(OwnHistory.Of(run.History, part.Kind.Letter));
            var pairs = isDense || !races.IsEmpty ? CollisionPair.ListAll(part.Workload, avoid, races) : [];
            var unsent = ListUntestedRows(part.Workload, pairs, requests);
            untested.AddRange(unsent);
            doubts.AddRange(unsent.Where(row => row.Reason == UntestedReason.NotReached).Select(CreateInconclusive));
            var writes = requests.FindAll(request => request is { IsOk: true, Writes: true });
            if (writes.Count == 0)
                continue;
            var met = FindOverlaps(writes).SelectMany(both => new[] { both.First.Begin, both.Second.Begin });
            counts[PairCounts.Writes(name)] = writes.Count;
            if ((counts[PairCounts.Overlapping(name)] = met.Distinct().Count()) == 0)
                lonely.Add(name);
            if (!isDense || pairs.Count == 0)
                continue;
            var wanted = pairs.Select(pair => pair.Name).Distinct().ToList();
            var missed = wanted.Except(ListOverlappedPairs(requests, part.Workload).Select(one => one.Name)).ToList();
            counts[PairCounts.Pairs(name)] = wanted.Count;
            counts[PairCounts.Met(name)] = wanted.Count - missed.Count;
            if (missed.Count > 0)
                untested.Add(new(UntestedReason.NotReached, PairCounts.Pairs(name), Describe(missed, wanted.Count)));
            if (missed.Count == wanted.Count)
            {
                doubts.Add(new Finding(CoverageKinds.NotReached, $"No pair of requests of {name} overlapped.")
                {
                    IsDoubt = true,
                    Subject = name,
                });
            }
        }

        if (lonely.Count > 0)
        {
            var why = $"no two writes of a key overlapped in {string.Join(", ", lonely)}";
            untested.Add(new Untested(UntestedReason.NotApplicable, "concurrent-writes", why));
        }

        if (doubts.Count == 0 && FindTooFew(counts) is { } few)
            doubts.Add(few);
        var verdict = doubts.Count > 0 ? Verdict.Unknown : Verdict.Valid;
        return new CheckResult(Name, verdict, [.. doubts], counts.ToImmutable()) { NotTested = [.. untested] };
    }

    /// <summary>Lists the user-defined race requests that never succeeded while overlapping another request.</summary>
    private List<Untested> ListUntestedRows(MixedWorkload workload, List<CollisionPair> pairs, List<Request> requests)
    {
        if (races.IsEmpty || workload.Collisions is not { } table)
            return [];
        var (added, planned) = (new AddedPairs(pairs), pairs.SelectMany(pair => pair.Rows).ToHashSet());
        var answered =
            from meeting in ListOverlappedPairs(requests, workload)
            let pair = added.Find(meeting.Group)
            where pair?.Name == meeting.Name && (meeting.AreBothOk || pair.Rows.Length == 1)
            from row in pair.Rows
            select row;
        return
        [
            .. from row in RaceTable.Read(table, races).SelectMany(subject => subject.Rows).Except(answered)
               where row.Origin is not null
               let place = FormattableString.Invariant($"{row.Origin!.File}:{row.Origin.Line}")
               let request = CallText.Shorten(row.Request)
               select planned.Contains(row)
                   ? new Untested(UntestedReason.NotReached, place, $"{request} never succeeded in a race")
                   : new Untested(UntestedReason.Avoided, place, $"known issues avoid every pair of {request}"),
        ];
    }

    private static Finding CreateInconclusive(Untested row) =>
        new(CoverageKinds.RaceNotReached, $"{row.Name}: {row.Why}.") { IsDoubt = true, Subject = row.Name };

    private Finding? FindTooFew(ImmutableSortedDictionary<string, long>.Builder counts)
    {
        var (met, planned) = (Sum(PairCounts.Met), Sum(PairCounts.Pairs));
        var needed = Math.Max(planned / PairsPerNeeded, Math.Min(planned / 2, FewestPairs));
        var message = FormattableString.Invariant(
            $"Only {met} of {planned} pairs of requests overlapped, and a dense run needs {needed}.");
        return met < needed ? new Finding(CoverageKinds.FewPairs, message) { IsDoubt = true } : null;

        long Sum(Func<string, string> nameOf) => parts.Sum(part => counts.GetValueOrDefault(nameOf(part.Kind.Name)));
    }

    private static string Describe(List<PairName> missed, int wanted) => FormattableString.Invariant(
        $"{missed.Count} of {wanted} pairs never overlapped, such as {string.Join("; ", missed.Take(MostNamed))}");

    /// <summary>
    /// Lists the request pairs that overlapped with at least one success, since the other may be rejected as a
    /// conflict.
    /// </summary>
    private static IEnumerable<Meeting> ListOverlappedPairs(List<Request> requests, MixedWorkload workload) =>
        from both in FindOverlaps(requests.FindAll(request => Round.SubjectOf(request.Sent.Key) is not null))
        where both.First.IsOk || both.Second.IsOk
        let name = PairName.Of(
            Round.SubjectOf(both.First.Sent.Key)!,
            workload.CommandsOf(both.First.Sent)[0],
            workload.CommandsOf(both.Second.Sent)[0])
        select new Meeting(name, both.First.Sent.Key!, both.First.IsOk && both.Second.IsOk);

    private static IEnumerable<(Request First, Request Second)> FindOverlaps(List<Request> requests) =>
        from key in requests.SelectMany(KeysOf, (request, key) => (request, key)).GroupBy(x => x.key, x => x.request)
        let ordered = key.OrderBy(request => request.Begin).ToList()
        from first in ordered.Index()
        from second in ordered.Skip(first.Index + 1).TakeWhile(later => later.Begin < first.Item.End)
        select (first.Item, second);

    /// <summary>Returns a request's key, or all distinct keys of a transaction.</summary>
    private static IEnumerable<string?> KeysOf(Request request) => request.Sent is { Key: null, Value.Items: { } steps }
        ? steps.Select(step => step.Count > 1 ? step[1].Text : null).Distinct(StringComparer.Ordinal)
        : [request.Sent.Key];

    /// <summary>The requests that were sent, with the indexes of their invocations and completions.</summary>
    private static List<Request> ListRequests(History history)
    {
        var (open, requests) = (new Dictionary<int, Operation>(), new List<Request>());
        foreach (var operation in history)
        {
            if (operation.Type == OperationType.Invoke)
            {
                open[operation.Process] = operation;
            }
            else if (open.Remove(operation.Process, out var begun) && !operation.Failure.IsUnsent())
            {
                var sent = new Invocation(begun.Function, begun.Key, begun.Value);
                var writes = !ReadingCalls.OnlyReads(begun.Function, begun.Value);
                requests.Add(new Request(sent, begun.Index, operation.Index, operation.Type == OperationType.Ok, writes));
            }
        }

        return requests;
    }

    private sealed record Meeting(PairName Name, string Group, bool AreBothOk);

    private sealed record Request(Invocation Sent, long Begin, long End, bool IsOk, bool Writes);
}
