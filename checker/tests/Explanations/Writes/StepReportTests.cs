using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>A key that a model rejects is reported by its wrong steps, if the log shows all its writes.</summary>
internal sealed class StepReportTests
{
    private const string Other = "read y [[GET y.z nil]]";

    [TestCase(1)]
    [TestCase(8)]
    public void A_read_of_a_replaced_value_is_outdated(int writes)
    {
        var run = Set();
        for (var at = 0UL; at < (ulong)writes; at++)
            run.Entry(at + 2, at + 3, Text("y.a", $"CNRY{at}")).Calls($"command y [[SET y.a CNRY{at} OK]]");

        AssertSteps(run.Calls("read y [[GET y.a CNRYa]]"), StepEffects.Stale);
    }

    [TestCase("SCARD on a set: the reply is wrong", ExpectedResult = Verdict.Valid)]
    [TestCase(StepEffects.Stale, ExpectedResult = Verdict.Valid)]
    [TestCase("SCARD on a set: nothing is found", ExpectedResult = Verdict.Invalid)]
    public Verdict A_list_may_name_an_outdated_reply_by_its_command(string step) => Set()
        .Entry(2, 3, Member("y.s", "m"), Header("st", "y.s", 1)).Entry(3, 4, Member("y.s", "n"), Header("st", "y.s", 2))
        .Calls("command y [[SADD y.s m 1]]").Calls("command y [[SADD y.s n 1]]").Calls("read y [[SCARD y.s 1]]")
        .Check("redis", new WrongStepsExplanation { Steps = [step] }).After;

    [TestCase(1, ExpectedResult = "new")]
    [TestCase(2, ExpectedResult = "known")]
    public string A_list_accepts_no_more_wrong_steps_than_its_limit(int limit)
    {
        var run = Set().Calls("read y [[EXISTS y.z 1]]").Calls("read y [[EXISTS y.z 1]]").ToRecord();
        var checker = LoggedRun.CreateChecker("redis");
        var entry = new WrongStepsExplanation { Steps = ["EXISTS *"], AtMost = limit };

        return new SecondCheck(run, (_, corrected) => checker.Check(corrected, default))
            .Apply(RunVerdict.Judge(run, [checker], default), [new("K-1", "K-1", [entry])], default).Labels();
    }

    [Test]
    public void A_change_without_a_request_is_reported_once() => AssertSteps(
        Set().Entry(2, 3, Text("y.a", null)).Calls("read y [[GET y.a nil]]").Calls("read y [[GET y.a nil]]"),
        StepEffects.Unrequested);

    [Test]
    public void A_request_without_a_response_may_commit_later() => AssertSteps(
        Set().Entry(2, 3, Text("y.b", "CNRYb")).Entry(3, 4, Text("y.a", null))
            .Fails("command y [[DEL y.a nil]]", "no answer: timeout").Calls("command y [[SET y.b CNRYb OK]]")
            .Calls("read y [[GET y.a nil]]").Calls("read y [[GET y.b nil]]"),
        "GET on a string: nothing is found");

    [Test]
    public void An_acknowledged_request_cannot_commit_later() => AssertSteps(
        Set().Entry(2, 3, Text("y.b", "CNRYb")).Entry(3, 4, Text("y.a", null))
            .Calls("command y [[DEL y.a 1]]").Calls("command y [[SET y.b CNRYb OK]]").Calls("read y [[GET y.a CNRYa]]"),
        "DEL on a string: nothing is stored", StepEffects.Unrequested);

    [Test]
    public void A_lost_update_without_a_known_mechanism_is_named_as_such() => AssertSteps(
        Set().Entry(2, 3, Text("y.b", "CNRYb")).Entry(2, 4, Text("y.b", "CNRYc"))
            .Calls("command y [[SETNX y.b CNRYb 1]]", "command y [[SETNX y.b CNRYc 1]]"),
        StepEffects.Of(reason: null));

    [TestCase(3, ExpectedResult = 3)]
    [TestCase(4, ExpectedResult = 1)]
    public int Many_commands_with_one_effect_are_one_bug(int commands)
    {
        string[] writes = ["SET y.b v OK", "INCR y.c 1", "SADD y.d m 1", "RPUSH y.e v 1"];
        var run = writes.Take(commands).Aggregate(Set(), (all, write) => all.Calls($"command y [[{write}]]"));

        return Check(run.Calls("read y [[GET y.b nil]]")).Findings.DistinctBy(one => one.Step).Count();
    }

    [Test]
    public void Old_rows_after_SETEX_keep_their_released_signature()
    {
        var run = Set().Entry(2, 3, [.. Score("y.s", "m", 1), Header("zs", "y.s", 1)]).Entry(3, 4, Text("y.s", "CNRYb"))
            .Calls("command y [[ZADD y.s 1 m 1]]").Calls("command y [[SETEX y.s 99 CNRYb OK]]")
            .Calls("multi y [[TYPE y.s zset] [TYPE y.s string]]");

        var found = Check(run).Findings.Single();

        Assert.That((found.Kind, found.Variant), Is.EqualTo(("redis-incompatible", "SETEX leaves a sorted set")));
        Assert.That(found.Operations, Is.EqualTo([7]));
    }

    [TestCase(false, ExpectedResult = "SET on a set: old rows stay")]
    [TestCase(true, ExpectedResult = "SET leaves the wrong contents")]
    public string? A_single_client_finding_keeps_its_model_variant_unless_old_rows_explain_it(bool isClean)
    {
        string[] removal = isClean ? [Member("y.a", "m", null), Header("st", "y.a", null)] : [];
        var run = new LoggedRun().Entry(1, 2, Member("y.a", "m"), Header("st", "y.a", 1))
            .Entry(2, 3, [Text("y.a", "CNRYa"), .. removal])
            .Calls($"sequence y [[SADD y.a m 1] [SET y.a CNRYa OK] [{(isClean ? "GET y.a nil" : "SCARD y.a 1")}]]");

        return Check(run).Findings.Single().Variant;
    }

    [TestCase("read y [[GET y.z nil]]", ExpectedResult = true)]
    [TestCase("command y [[DEL y.z 0]]", ExpectedResult = false)]
    public bool A_log_that_ends_early_shows_only_keys_without_later_writes(string later)
    {
        var run = Set().Entry(2, 3, Text("x.a", "CNRYb")).Calls("command x [[SET x.a CNRYb OK]]")
            .Calls(later).Calls("read y [[GET y.a nil]]");
        run.Gaps.Add("the log ends");

        return Check(run).Findings.Single().Step is not null;
    }

    [TestCase(2, "y.a", true, ExpectedResult = true)]
    [TestCase(2, "y.b", true, ExpectedResult = false)]
    [TestCase(2, "y.a", false, ExpectedResult = false)]
    [TestCase(1, "y.a", true, ExpectedResult = false)]
    public bool A_key_is_locked_only_by_its_own_prepare_among_several_groups(int groups, string key, bool prepares)
    {
        var phase = prepares ? RequestPhase.Prepare : RequestPhase.Abort;
        var run = Set().Entry(2, 3, Text("y.b", "CNRYb")).Entry(3, 3, Text(key, "v")).As(phase)
            .Calls("command y [[SET y.b CNRYb OK]]").Calls("read y [[GET y.a nil]]");
        run.Groups.AddRange(Enumerable.Repeat(new LoggedRun.Group([], null, []), groups - 1));

        return Check(run).Findings.Single().Step == "GET on a string that is locked: nothing is found";
    }

    /// <summary>One identity has two different PREPAREs (p, q), an ABORT (a) and a COMMIT (c).</summary>
    [TestCase("pqc", ExpectedResult = true)]
    [TestCase("ppc", ExpectedResult = false)]
    [TestCase("paqc", ExpectedResult = false)]
    [TestCase("apqc", ExpectedResult = true)]
    [TestCase("pcq", ExpectedResult = true)]
    public bool Two_transactions_are_mixed_unless_the_first_was_aborted(string phases)
    {
        var run = new LoggedRun();
        foreach (var phase in phases)
        {
            run.Entry(1, phase is 'p' or 'q' ? 1UL : 2, $"k={phase}")
                .As(phase switch { 'a' => RequestPhase.Abort, 'c' => RequestPhase.Commit, _ => RequestPhase.Prepare })
                .Log[^1].Primary = "elsewhere";
        }

        return CommitIndex.Of(run.ToRecord().ToEvidence()).All.Single().IsMixed;
    }

    [Test]
    public void A_wrong_step_decides_a_key_that_the_model_left_open()
    {
        var evidence = Set().Calls("read y [[GET y.a nil]]").Calls("read y [[GET y.a nil]]").ToRecord().ToEvidence();
        var result = LoggedRun.CreateChecker("redis").Check(evidence.Run, CancellationToken.None);
        var open = result.Findings[0] with { Kind = "search-limit", IsDoubt = true };
        var other = new Finding("no-reads", "") { IsDoubt = true };

        var steps = StepAnalysis.Of(evidence).Apply(
            result with { Verdict = Verdict.Unknown, Findings = [open, other, other], Unexplained = [open] },
            one => one.Step is not null);

        Assert.That(steps.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(
            steps.Findings.Select(one => one.Kind), Is.EqualTo(["not-linearizable", "not-linearizable", "no-reads"]));
    }

    private static LoggedRun Set() =>
        new LoggedRun().Entry(1, 2, Text("y.a", "CNRYa")).Calls("command y [[SET y.a CNRYa OK]]", Other);

    private static CheckResult Check(LoggedRun run) =>
        LoggedRun.CheckAgain(run.CreateContext(new WrongStepsExplanation()), LoggedRun.CreateChecker("redis"));

    private static void AssertSteps(LoggedRun run, params string[] names)
    {
        var result = Check(run);

        Assert.That(result.Findings.Select(one => one.Step), Is.EqualTo(names));
        result.AssertKinds("not-linearizable");
    }
}
