using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

/// <summary>What the coverage checker makes of planned and witnessed faults.</summary>
internal sealed class FaultCoverageTests
{
    private static readonly PlannedFault Kill = new("f1", "kill");
    private static readonly PlannedFault Pause = new("f2", "pause");
    private static readonly PlannedFault SecondKill = new("f3", "kill");

    [TestCase(FaultOutcome.Witnessed, "Valid | | ")]
    [TestCase(FaultOutcome.NotReached, "Unknown | fault-not-reached pause | NotReached pause")]
    [TestCase(FaultOutcome.Unsupported, "Unknown | fault-unsupported pause | Unsupported pause")]
    [TestCase(FaultOutcome.Unavailable, "Unknown | fault-unavailable pause | Unavailable pause")]
    [TestCase(FaultOutcome.Avoided, "Unknown | fault-avoided pause | Avoided pause")]
    public void A_scenario_needs_every_fault(FaultOutcome outcome, string expected) =>
        Assert.That(Check(Plan(isScenario: true, Kill, Pause), Seen(Kill), Seen(Pause, outcome)), Is.EqualTo(expected));

    [Test]
    public void A_fault_of_which_nothing_is_recorded_was_not_reached() =>
        Assert.That(Check(Plan(isScenario: true, Kill)), Is.EqualTo("Unknown | fault-not-reached kill | NotReached kill"));

    [TestCase(false, "Unknown | fault-not-reached kill | NotReached kill")]
    [TestCase(true, "Valid | | ")]
    public void One_injection_stands_for_all_only_if_the_fault_is_sporadic(bool isSporadic, string expected) => Assert.That(
        Check(
            Plan(isScenario: true, Kill with { IsSporadic = isSporadic }, SecondKill),
            Seen(Kill),
            Seen(SecondKill, FaultOutcome.NotReached)),
        Is.EqualTo(expected));

    [TestCase(false, "Valid | | NotReached pause")]
    [TestCase(true, "Unknown | fault-not-reached pause | NotReached pause")]
    public void A_random_plan_needs_only_the_faults_that_were_named(bool isNamed, string expected) =>
        Assert.That(Check(Plan(isScenario: false, Kill, Pause with { IsNamed = isNamed }), Seen(Kill)), Is.EqualTo(expected));

    [Test]
    public void A_named_fault_of_a_random_plan_is_needed_once() => Assert.That(
        Check(Plan(isScenario: false, Kill with { IsNamed = true }, SecondKill), Seen(SecondKill)),
        Is.EqualTo("Valid | | NotReached kill"));

    [Test]
    public void A_random_plan_in_which_no_fault_was_witnessed_is_unknown() =>
        Assert.That(Check(Plan(isScenario: false, Kill)), Is.EqualTo("Unknown | fault-not-reached kill | NotReached kill"));

    [TestCase(true, "Unknown | wait-expired waits | NotReached waits")]
    [TestCase(false, "Valid | | NotReached waits")]
    public void An_expired_wait_is_a_gap(bool isScenario, string expected) =>
        Assert.That(Check(Plan(isScenario), new WaitExpired("f1", "a snapshot")), Is.EqualTo(expected));

    [TestCase(true, "Unknown | quiet-period-skipped quiet-periods | NotReached quiet-periods")]
    [TestCase(false, "Valid | | NotReached quiet-periods")]
    public void Quiet_periods_that_were_skipped_for_one_reason_are_one_gap(bool isScenario, string expected) =>
        Assert.That(
            Check(Plan(isScenario), new QuietPeriodSkipped("f1-quiet", "why"), new QuietPeriodSkipped("calm", "why")),
            Is.EqualTo(expected));

    [Test]
    public void A_stuck_plan_has_one_finding_that_no_waiver_lifts() => Assert.That(
        Check(Plan(isScenario: true, Kill, Pause), new PlanStuck(21, [])),
        Is.EqualTo("Unknown | plan-stuck  | NotReached kill, NotReached pause"));

    [Test]
    public void Avoided_and_inapplicable_items_are_listed_and_leave_the_run_valid() => Assert.That(
        Check(
            Plan(isScenario: true, Kill) with { Avoided = [new AvoidedSubject("SCAN", "never sent")] },
            Seen(Kill) with { Caveat = "no handler" }),
        Is.EqualTo("Valid | | NotApplicable kill, Avoided SCAN"));

    [Test]
    public void A_fault_that_was_both_witnessed_and_missed_is_counted_as_reached()
    {
        EventData[] events = [Plan(isScenario: false, Kill, Pause, SecondKill), Seen(SecondKill)];
        var run = new RunRecord
        {
            History = new History([]),
            Timeline = [.. events.Select(data => RunEvent.Of(0, PlanBegan.Kind, "x", [], data))],
        };

        var counts = new CoverageChecker().Check(run, CancellationToken.None).Looked;

        Assert.That((counts["kill-reached"], counts.ContainsKey("pause-reached")), Is.EqualTo((1, false)));
    }

    private static PlanBegan Plan(bool isScenario, params ImmutableArray<PlannedFault> faults) => new(isScenario, faults, []);

    private static FaultWitnessed Seen(PlannedFault fault, FaultOutcome outcome = FaultOutcome.Witnessed) => new(fault.Step, outcome, "so");

    /// <summary>Checks the events after a round trip through the timeline's format.</summary>
    private static string Check(params EventData[] events)
    {
        var file = new MemoryStream();
        using (var writer = new TimelineWriter(file))
        {
            foreach (var data in events)
                writer.Append(RunEvent.Of(0, PlanBegan.Kind, "x", [], data));
        }

        var timeline = TimelineReader.Read(new MemoryStream(file.ToArray()), "timeline");
        var result = new CoverageChecker().Check(new RunRecord { History = new History([]), Timeline = timeline }, CancellationToken.None);
        return $"{result.Verdict} |{string.Concat(result.Findings.Select(finding => $" {finding.Kind} {finding.Subject}"))} | "
            + string.Join(", ", result.NotTested.Select(untested => $"{untested.Reason} {untested.Name}"));
    }
}
