using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Queues;
using Elastickv.Jepsen.Workloads.S3;
using Elastickv.Jepsen.Workloads.Scans;
using Elastickv.Jepsen.Workloads.Sets;
using Elastickv.Jepsen.Workloads.Tests.Rehearsals;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes;

internal sealed class WitnessTests
{
    private static IEnumerable<WorkloadKind> Kinds => Rehearsal.Kinds;

    [Test]
    [Category("Slow")]
    public async Task A_short_run_on_a_correct_store_reaches_every_witness([ValueSource(nameof(Kinds))] WorkloadKind kind)
    {
        var verdict = await new WitnessRun(kind).JudgeAsync();

        Assert.That(verdict.NotTested, Is.Empty);
        Assert.That(verdict.Verdict, Is.EqualTo(Verdict.Valid), string.Join('\n', verdict.Results.SelectMany(result => result.Findings)));
    }

    [Test]
    public async Task A_run_in_which_nothing_succeeds_does_not_count([ValueSource(nameof(Kinds))] WorkloadKind kind) =>
        AssertNotTested(await new WitnessRun(kind) { Refuses = _ => true }.JudgeAsync(), kind, UntestedReason.NotReached);

    /// <summary>This also fails for a new workload, or a new kind of operation, that has no witness.</summary>
    [Test]
    [Category("Slow")]
    public async Task A_run_in_which_one_kind_of_request_never_succeeds_does_not_count([ValueSource(nameof(Kinds))] WorkloadKind kind)
    {
        var whole = new WitnessRun(kind);
        await whole.JudgeAsync();

        Assert.That(whole.Declared, Has.Count.GreaterThan(1));
        foreach (var command in whole.Declared)
        {
            var verdict = await new WitnessRun(kind) { Refuses = request => request.Commands.Contains(command) }.JudgeAsync();
            AssertNotTested(verdict, kind, UntestedReason.NotReached, command);
        }
    }

    [Test]
    [Category("Slow")]
    public async Task A_Redis_workload_declares_every_command_that_it_sends([ValueSource(nameof(Kinds))] WorkloadKind kind)
    {
        var run = new WitnessRun(kind);
        await run.JudgeAsync();

        using var codec = new CanaryCodec(7);
        var isRedis = kind.Create(new WorkloadTools(kind, new SeededRandom(7), codec)) is RedisWorkload;
        Assert.That(run.Sent, isRedis ? Is.SubsetOf(run.Declared) : Is.Not.Empty);
    }

    [TestCase(10, false)]
    [TestCase(200, true)]
    public void A_blocking_read_counts_only_if_it_waited(int milliseconds, bool counts)
    {
        var idle = new Invocation(FunctionName.Dequeue, "q1", OperationValue.Nil);
        var witness = Witness.Blocked(["BLPOP"], TimeSpan.FromMilliseconds(200), idle, value => value.IsNil);

        var completion = new Completion(OperationType.Ok, OperationValue.Nil) { Latency = TimeSpan.FromMilliseconds(milliseconds) };

        Assert.That(witness.Holds(completion), Is.EqualTo(counts));
    }

    [TestCase(SetupStatus.Failed, true, UntestedReason.NotReached)]
    [TestCase(SetupStatus.Failed, false, UntestedReason.NotReached)]
    [TestCase(SetupStatus.Unsupported, true, UntestedReason.Unsupported)]
    [Category("Slow")]
    public async Task A_workload_that_was_not_set_up_makes_the_run_unknown(SetupStatus status, bool isRequested, UntestedReason reason)
    {
        var run = new WitnessRun(S3Workload.Kind) { Setup = new SetupResult(status, "why"), IsRequested = isRequested };

        AssertNotTested(await run.JudgeAsync(), S3Workload.Kind, reason);
    }

    [TestCase(SetupStatus.Avoided, true, UntestedReason.Avoided)]
    [TestCase(SetupStatus.Unsupported, false, UntestedReason.Unsupported)]
    public async Task An_avoided_workload_or_an_unsupported_one_of_the_usual_mix_is_only_listed(
        SetupStatus status, bool isRequested, UntestedReason reason)
    {
        var verdict = await new WitnessRun(ScansWorkload.Kind)
        {
            Setup = new SetupResult(status, "why"),
            IsRequested = isRequested
        }.JudgeAsync();

        Assert.That(verdict.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(verdict.NotTested, Is.EqualTo(new[] { new Untested(reason, "scans", "why") }));
    }

    [Test]
    public async Task A_dropped_command_is_listed_with_the_workload_that_needs_it()
    {
        var verdict = await new WitnessRun(ScansWorkload.Kind)
        {
            Refuses = request => request.Name == "SCAN",
            Dropped = ["SCAN"]
        }.JudgeAsync();

        Assert.That(verdict.Results[0].Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(verdict.NotTested.Select(untested => (untested.Reason, untested.Name)), Is.EquivalentTo(new[]
        {
            (UntestedReason.Avoided, "scans"),
            (UntestedReason.Avoided, "SCAN"),
        }));
    }

    [Test]
    public async Task An_avoided_optional_command_needs_no_witness()
    {
        var run = new WitnessRun(SetsWorkload.Kind)
        {
            Refuses = request => request.Name == "SREM",
            Setup = SetupResult.Ready with { AvoidedCommands = ["SREM"] },
        };

        Assert.That((await run.JudgeAsync()).Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase("BLPOP", UntestedReason.NotApplicable)]
    [TestCase("BZPOPMIN", UntestedReason.Unsupported)]
    public async Task A_blocking_command_that_the_node_lacks_is_listed(string command, UntestedReason reason)
    {
        var run = new WitnessRun(QueuesWorkload.Kind)
        {
            Refuses = request => request.Name == command,
            Setup = SetupResult.Ready with { MissingCommands = [command] },
        };

        var verdict = await run.JudgeAsync();

        Assert.That(verdict.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(verdict.NotTested.Select(untested => (untested.Reason, untested.Name)), Is.EqualTo(new[] { (reason, command) }));
    }

    private static void AssertNotTested(RunVerdict verdict, WorkloadKind kind, UntestedReason reason, string message = "")
    {
        Assert.That(verdict.Results[0].Verdict, Is.EqualTo(Verdict.Unknown), message);
        Assert.That(verdict.Results[0].Findings.Count(finding => finding.IsDoubt && finding.Subject == kind.Name), Is.EqualTo(1), message);
        Assert.That(
            verdict.NotTested.Select(untested => (untested.Reason, untested.Name)),
            Is.EqualTo(new[] { (reason, kind.Name) }),
            message);
    }
}
