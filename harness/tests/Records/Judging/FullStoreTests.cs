using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Judging;

namespace Elastickv.Jepsen.Harness.Tests.Records.Judging;

internal sealed class FullStoreTests
{
    private const long Second = 1_000_000_000;

    private static readonly RunRecord Run = new()
    {
        History = new History([]),
        Timeline = [RunEvent.Of(20 * Second, RunEventKind.Note, StoreFull.Note, [], new StoreFull(0))],
    };

    [Test]
    public void Findings_after_the_store_filled_up_are_inconclusive_and_share_one_cause()
    {
        var verdict = Apply(
            new("died", "") { Time = 19 * Second },
            new("lost-version", "") { Capture = CaptureLabel.Final, Time = Second },
            new("not-live", ""));

        Assert.That(verdict.Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(
            CauseFinder.Find(Run, verdict.Results).Select(cause => (cause.Mechanism, cause.Findings)),
            Is.EqualTo([("store-full", 4)]));
    }

    [Test]
    public void A_violation_before_the_store_filled_up_stays_invalid() =>
        Assert.That(Apply(new Finding("died", "") { Time = Second }).Verdict, Is.EqualTo(Verdict.Invalid));

    private static RunVerdict Apply(params Finding[] findings) =>
        FullStore.Apply(
            Run,
            new RunVerdict(
                [new CheckResult("c", Verdict.Invalid, [.. findings], ImmutableSortedDictionary<string, long>.Empty)]));
}
