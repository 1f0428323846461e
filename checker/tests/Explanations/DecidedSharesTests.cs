using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Explanations.EvidenceSketch;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>A workload has three reads and a write that succeed, and a read that fails. Another has one read.</summary>
internal sealed class DecidedSharesTests
{
    private static readonly Finding Stale = new("stale-read", "") { Operations = [1, 11] };

    [Test]
    public void The_shares_of_two_runs_add_up()
    {
        var share = new DecidedShare("w", "reads", 1, 2, 3, 4);

        Assert.That(share.Add(share), Is.EqualTo(new DecidedShare("w", "reads", 2, 4, 6, 8)));
    }

    [Test]
    public void A_weakened_read_counts_as_explained_only_in_a_workload_with_a_violation()
    {
        Assert.That(Count(Result(Stale))[0], Is.EqualTo(new DecidedShare("c", "reads", 2, 1, 1, 0)));
        Assert.That(Count(Result(Stale with { Operations = [11] }))[0].Excused, Is.Zero);
        Assert.That(Count(Result(Stale with { Capture = "final" }))[0].Excused, Is.Zero);
    }

    [Test]
    public void Skipped_reads_are_not_decided() => Assert.That(
        Decide(Result() with { Looked = Result().Looked.Add(DecidedShare.SkippedReads, 1) }),
        Is.EqualTo([(2L, 1L), (1L, 0L)]));

    [TestCase(null, 2, "mostly-excused?")]
    [TestCase(null, 1, "")]
    [TestCase("final", 2, "")]
    public void A_workload_is_not_tested_if_known_issues_explain_most_of_its_reads(string? capture, int reads, string kinds)
    {
        var (evidence, workloads) = Create(Result());
        var context = new ExplanationContext(evidence, new("K-1", "K-1", []));
        context.Explained.Add(Stale with { Capture = capture });
        evidence.Weakened.Add((2 * reads) - 1);

        var result = ExcusedWorkloads.Check(evidence, [context], workloads).SingleOrDefault(Result());

        Assert.That(result.Findings.Select(one => one.Issue), Is.All.EqualTo("K-1"));
        result.AssertKinds(kinds);
    }

    private static IEnumerable<(long, long)> Decide(CheckResult result) =>
        Count(result).Select(share => (share.Decided, share.Skipped));

    private static ImmutableArray<DecidedShare> Count(CheckResult result)
    {
        var (evidence, workloads) = Create(result);
        return DecidedShares.Count(evidence, workloads);
    }

    private static (RunEvidence, ImmutableArray<KeyValuePair<string, History>>) Create(CheckResult result)
    {
        var sketch = new RunSketch();
        for (var call = 0; call < 6; call++)
            sketch.Call(call, "n1", call == 3 ? "write" : "read", "k", call == 4 ? "no leader" : null);
        var evidence = new RunEvidence(sketch.Run, [result], ClientRequest.Of);
        evidence.Weakened.Add(1);
        return (evidence, [new("c", new History([.. sketch.Run.History.Take(10)]))]);
    }
}
