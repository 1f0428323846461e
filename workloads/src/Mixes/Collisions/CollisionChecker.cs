using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>
/// Counts the writes that overlapped another of their key, and in a dense run the pairs that did. A history in which
/// writers never meet is linearizable on a store without any concurrency control. Never finds a violation.
/// </summary>
internal sealed class CollisionChecker(ImmutableArray<MixPart> parts, ImmutableArray<Avoidance> avoid, bool isDense)
    : IChecker
{
    private const int MostNamed = 5;

    /// <summary>A dense run needs one in so many of its pairs, and so many at least. Two cores reach a quarter.</summary>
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
            var writes = requests.FindAll(request => request is { IsOk: true, Writes: true });
            if (writes.Count == 0)
                continue;
            var met = FindOverlaps(writes).SelectMany(both => new[] { both.First.Begin, both.Second.Begin });
            counts[PairCounts.Writes(name)] = writes.Count;
            if ((counts[PairCounts.Overlapping(name)] = met.Distinct().Count()) == 0)
                lonely.Add(name);
            if (!isDense || CollisionPair.ListAll(part.Workload, avoid) is not { Count: > 0 } pairs)
                continue;
            var wanted = pairs.Select(pair => pair.Name).Distinct().ToList();
            var missed = wanted.Except(ListMet(requests, part.Workload)).ToList();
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

    /// <summary>The node may refuse one request of a pair for the conflict.</summary>
    private static IEnumerable<PairName> ListMet(List<Request> requests, MixedWorkload workload) =>
        from both in FindOverlaps(requests.FindAll(request => Round.SubjectOf(request.Sent.Key) is not null))
        where both.First.IsOk || both.Second.IsOk
        select PairName.Of(
            Round.SubjectOf(both.First.Sent.Key)!,
            workload.CommandsOf(both.First.Sent)[0],
            workload.CommandsOf(both.Second.Sent)[0]);

    private static IEnumerable<(Request First, Request Second)> FindOverlaps(List<Request> requests) =>
        from key in requests.SelectMany(KeysOf, (request, key) => (request, key)).GroupBy(x => x.key, x => x.request)
        let ordered = key.OrderBy(request => request.Begin).ToList()
        from first in ordered.Index()
        from second in ordered.Skip(first.Index + 1).TakeWhile(later => later.Begin < first.Item.End)
        select (first.Item, second);

    /// <summary>A transaction has the keys of its steps. One without any may touch every key.</summary>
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

    private sealed record Request(Invocation Sent, long Begin, long End, bool IsOk, bool Writes);
}
