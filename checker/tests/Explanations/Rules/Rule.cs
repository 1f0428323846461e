using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Rules;

/// <summary>A small invalid run, and the entry that accepts it.</summary>
/// <param name="Create">Makes the run, with or without the proof of the entry's trigger.</param>
internal sealed record Rule(
    string Name, IssueExplanation Entry, Func<bool, RunRecord> Create, params IChecker[] Checkers)
{
    /// <summary>So small a run is mostly excused, and may have no read left. Those doubts are left aside.</summary>
    public static Verdict Decide(RunVerdict verdict) => (
        from result in verdict.Remaining.IsEmpty ? verdict.Results : verdict.Remaining
        where result.Findings.Any(finding => finding is { Subject: not "workload", Kind: not "no-reads" })
        select result.Verdict).Append(Verdict.Valid).Max();

    public RunVerdict Check(RunRecord run, IEnumerable<IssueExplanation> entries, bool failsAgain = false)
    {
        var lawful = entries.OfType<LawfulErrorExplanation>().Select(entry => entry.Row).ToImmutableArray();
        var known = lawful.IsEmpty ? run : run with { LawfulErrors = lawful };
        var first = Checkers.Select((_, place) => Derived.From(known, place, () => Ask(place, known)))
            .Select(result => failsAgain ? result with { IsSample = true } : result);
        var second = new SecondCheck(known, Ask)
        {
            RequestOf = run.RequestOf ?? ClientRequest.Of,
            Workloads = [new("workload", run.History)],
        };
        return second.Apply(new RunVerdict([.. first]), [new("K-1", "K-1", [.. entries]) { IsProvoked = true }]);

        CheckResult Ask(int place, RunRecord asked) => RunVerdict.Judge(
            asked, [failsAgain && !ReferenceEquals(asked, run) ? new Broken() : Checkers[place]], default).Results[0];
    }

    private sealed class Broken : IChecker
    {
        public string Name => "broken";

        public CheckResult Check(RunRecord run, CancellationToken cancellationToken) =>
            throw new InvalidOperationException("planted");
    }
}
