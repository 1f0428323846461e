using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Workers;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Workers;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CrashSuspectsTests
{
    private static readonly Completion Ok = new(OperationType.Ok, OperationValue.Nil);
    private static readonly Completion Cut = new(OperationType.Info, OperationValue.Nil, $"{OwnWords.NoAnswer}reset");
    private static readonly Completion Refused = new(OperationType.Fail, OperationValue.Nil, "NOTLEADER leader not found");

    private readonly CrashSuspects _suspects = new(new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromTicks(1) });

    [Test]
    public void After_one_crash_no_command_is_blamed_and_suspects_are_sent_one_at_a_time()
    {
        Assert.That(Crash("n1", "SCAN", "GET"), Is.Null);

        _suspects.Begin("GET", "n2");

        Assert.That((_suspects.MayBegin("SCAN"), _suspects.MayBegin("GET"), _suspects.MayBegin("SET")), Is.EqualTo((false, false, true)));
    }

    [Test]
    public void A_second_crash_is_attributed_to_the_suspect_and_not_to_a_cleared_command()
    {
        Crash("n1", "SCAN", "GET");
        for (var i = 0; i < CrashSuspects.SuccessesToClear; i++)
            Send("GET", "n2", Ok);

        Assert.That(Crash("n2", "GET", "SCAN", "SET"), Is.EqualTo("SCAN"));
        Assert.That((_suspects.IsConvicted("GET"), _suspects.MayBegin("GET"), _suspects.MayBegin("SET")), Is.EqualTo((false, true, true)));
    }

    [Test]
    public void Requests_sent_before_the_first_crash_was_detected_are_not_blamed()
    {
        Send("SCAN", "n2", Cut);
        Send("GET", "n2", Cut);
        Crash("n1", "SCAN", "GET");

        Assert.That(Crash("n2", "GET"), Is.Null);
    }

    [Test]
    public void A_crash_is_attributed_to_the_interrupted_request_and_not_to_a_refused_one()
    {
        Crash("n1", "SCAN", "GET");
        Send("SCAN", "n2", Cut);
        Send("GET", "n3", Refused);

        Assert.That(Crash("n2"), Is.EqualTo("SCAN"));
    }

    [Test]
    public void A_forwarded_request_that_crashes_the_leader_is_identified()
    {
        Send("KEYS", "n2", Refused);
        Crash("n1");
        Send("GET", "n1", Ok);
        Send("KEYS", "n3", Refused);

        Assert.That(Crash("n1", "GET"), Is.EqualTo("KEYS"));
    }

    [Test]
    public void Crashes_at_every_start_are_not_attributed_to_a_command_that_has_worked()
    {
        Send("GET", "n1", Ok);

        Assert.That(Enumerable.Range(0, 5).Select(_ => Crash("n1", "GET")).ToList(), Is.All.Null);
    }

    [TestCase(true, null)]
    [TestCase(false, "GET")]
    public void Successive_replica_halts_are_attributed_only_to_a_command_that_never_worked(bool hasWorked, string? convicted)
    {
        Send(hasWorked ? "GET" : "SET", "n2", Ok);
        Crash("n1", "GET");
        Send("GET", "n2", Cut);

        Assert.That(_suspects.AddCrash("n2", isHalt: true), Is.EqualTo(convicted));
    }

    private void Send(string kind, string node, Completion completion) => _suspects.End(_suspects.Begin(kind, node), completion);

    private string? Crash(string node, params string[] inFlight)
    {
        foreach (var request in inFlight.Select(kind => _suspects.Begin(kind, node)).ToList())
            _suspects.End(request, Cut);
        return _suspects.AddCrash(node);
    }
}
