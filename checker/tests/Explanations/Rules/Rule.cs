using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Explanations.Writes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Rules;

/// <summary>A small invalid run, and the entry that accepts it.</summary>
/// <param name="Create">Makes the run, with or without the proof of the entry's trigger.</param>
internal sealed record Rule(
    string Name, IssueExplanation Entry, Func<bool, RunRecord> Create, params IChecker[] Checkers)
{
    /// <summary>The entries for the other bugs of the run.</summary>
    public ImmutableArray<IssueExplanation> Beside { get; init; } = [];

    /// <summary>Another reason whose trigger the same step has.</summary>
    public object? AlsoFits { get; init; }

    /// <summary>The run with its log, if it has one that can be edited.</summary>
    public Func<LoggedRun>? Logged { get; init; }

    /// <summary>To prove that a long history of these models has no order is slow, so it gets few edits.</summary>
    public bool IsSlow => Checkers[0].Name is "redis" or "sqs" or "queue" && Logged!().History.Count > 40;

    /// <summary>So small a run is mostly excused, and may have no read left. Those doubts are left aside.</summary>
    public static Verdict Decide(RunVerdict verdict) => (
        from result in verdict.Remaining.IsEmpty ? verdict.Results : verdict.Remaining
        where result.Findings.Any(finding => finding is { Subject: not "workload", Kind: not "no-reads" })
        select result.Verdict).Append(Verdict.Valid).Max();

    public RunVerdict Check(RunRecord run, IEnumerable<IssueExplanation> entries, bool failsAgain = false)
    {
        var lawful = entries.OfType<LawfulErrorExplanation>().Select(entry => entry.Row).ToImmutableArray();
        var known = lawful.IsEmpty ? run : RunEdits.KeepLog(run, run with { LawfulErrors = lawful });
        var first = Checkers.Select((_, place) => Derived.From(known, place, () => Ask(place, known)))
            .Select(result => failsAgain ? result with { IsSample = true } : result);
        var second = new SecondCheck(known, Ask)
        {
            RequestOf = run.RequestOf ?? ClientRequest.Of,
            Workloads = [new("workload", run.History)],
        };
        return second.Apply(
            new RunVerdict([.. first]),
            [new("K-1", "K-1", [.. entries]) { IsProvoked = true }, new("K-2", "K-2", Beside)],
            CancellationToken.None);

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
