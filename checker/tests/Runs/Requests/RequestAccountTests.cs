using System.Buffers;
using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs.Requests;

/// <summary>
/// In these runs a step lasts from 5 to 6 s, follower n3 is down from 10 to 20 s, and n1 is paused at 30 s.
/// </summary>
internal sealed class RequestAccountTests
{
    private const string TimedOut = "no answer: timeout", NoLeader = "NOTLEADER leader not found";
    private const string Conflict = "key: k: write conflict", Cutover = "raft engine: envelope cutover in progress";

    private static readonly string[] Functions = ["read", "write", "incr", "enqueue"];
    private static readonly string[] Nodes = ["n1", "n2", "n3"];
    private static readonly string[] Codes = ["", "ERR ", "InternalError: ", "ValidationException: ", "FAILED "];
    private static readonly string[] Words = "leader row: timeout EOF conflict busy locked header: retry 7".Split(' ');
    private static readonly string[] Lawful = [TimedOut, NoLeader, Conflict, Cutover, "EOF", "BUSY server overloaded"];

    [Test]
    public void An_invented_error_is_a_violation_only_if_requests_keep_failing([Range(1, 4)] int seed)
    {
        var random = new Random(seed);
        var sound = CreateRun(seed) with { Load = LoadOf(cpu: seed % 2, cores: 0.2) };
        var quiet = sound.History.Where(one => one.Index % 2 == 1 && one.Time / 1e9 is (> 3 and < 9) or > 45).ToList();
        for (var trial = 0; trial < 20; trial++)
        {
            var error = $"{random.GetItems(Codes, 1)[0]}decode {string.Join(' ', random.GetItems(Words, 3))}";
            var one = quiet[random.Next(quiet.Count)];

            var once = Fail(sound, error, other => other.Index == one.Index);
            var always = Fail(sound, error, other => (other.Node, other.Function) == (one.Node, one.Function));

            Assert.That(Judge(once).Verdict, Is.EqualTo(Verdict.Valid), $"{error}, at #{one.Index}");
            Assert.That(Judge(always).Verdict, Is.EqualTo(Verdict.Invalid), $"{error}, like #{one.Index}");
        }
    }

    [Test]
    public void Requests_that_keep_failing_with_ever_other_words_are_a_violation()
    {
        var (random, run) = (new Random(1), CreateRun());
        var reworded = run.History.Select(one => one.Index % 40 == 1 && one.Time > RunSketch.At(45)
            ? one with { Type = OperationType.Info, Error = $"ERR {random.GetString("abcdefg", 5)} failed" }
            : one);

        Assert.That(Judge(run with { History = new History([.. reworded]) }).Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [Test]
    public void No_run_is_valid_in_which_an_allowed_error_recurs_without_its_cause(
        [ValueSource(nameof(Lawful))] string error, [ValueSource(nameof(Functions))] string function)
    {
        var random = new Random(error.Length + function.Length);
        var (node, rate) = (random.GetItems(Nodes, 1)[0], 0.2 + random.NextDouble());

        var run =
            Fail(CreateRun(), error, one => (one.Node, one.Function) == (node, function) && random.NextDouble() < rate);

        Assert.That(Judge(run with { Load = LoadOf(cpu: 1, cores: 0.2) }).Verdict, Is.Not.EqualTo(Verdict.Valid));
    }

    [TestCase(5, "n2", Cutover, ExpectedResult = "rollout-step")]
    [TestCase(8, "n2", Cutover, ExpectedResult = "unexplained")]
    [TestCase(15, "n3", "EOF", ExpectedResult = "fault")]
    [TestCase(15, "n2", "EOF", ExpectedResult = "unexplained")]
    [TestCase(15, "n3", "ERR decode row: EOF", ExpectedResult = "fault")]
    [TestCase(15, "n2", "ERR decode row: EOF", ExpectedResult = "unexplained")]
    [TestCase(5, "n2", "ERR decode row: EOF", ExpectedResult = "rollout-step")]
    [TestCase(15, "n3", "ERR store: encrypted value present but no cipher configured", ExpectedResult = "unexplained")]
    [TestCase(15, "n3", "ERR encryption: nonce size invalid", ExpectedResult = "unexplained")]
    [TestCase(15, "n3", "ERR invalid hash meta length: 3", ExpectedResult = "unexplained")]
    [TestCase(15, "n3", "pebble/table: invalid table 000012", ExpectedResult = "unexplained")]
    [TestCase(15, "n3", "pebble: closed", ExpectedResult = "fault")]
    [TestCase(15, "n3", "store: this writer is not registered", ExpectedResult = "fault")]
    [TestCase(15, "n3", "ERR decrypt row: EOF", ExpectedResult = "unexplained")]
    [TestCase(15, "n3", "ResourceNotFoundException: table not found", ExpectedResult = "unexplained")]
    [TestCase(15, "n3", "LIST returned the ETag 1, which matches no written object", ExpectedResult = "unexplained")]
    [TestCase(15, "n3", "TimeoutException: The operation was canceled.", ExpectedResult = "fault")]
    [TestCase(15, "n3", "ServiceUnavailable: chunkblob durability is temporarily unavailable", ExpectedResult = "fault")]
    [TestCase(15, "n3", "composed-1: observed catalog version evicted from history ring", ExpectedResult = "fault")]
    [TestCase(45, "n2", "delta scan truncated: compaction required", ExpectedResult = "unexplained")]
    [TestCase(31, "n2", "<string>:1: leader not found stack traceback: [G]: ?", ExpectedResult = "election")]
    [TestCase(31, "n2", "InternalServerError: the response has no message", ExpectedResult = "election")]
    [TestCase(45, "n2", NoLeader, ExpectedResult = "unexplained")]
    [TestCase(45, "n2", "ERR unsupported command 'X'", ExpectedResult = "lawful")]
    [TestCase(45, "n2", "InvalidParameterValue: The receipt handle has expired.", ExpectedResult = "unexplained")]
    public string A_failure_is_attributed_to_the_disturbance_that_affected_it(int time, string node, string error)
    {
        var sketch = CreateTimeline().Calls(1, time, "n2", "read");
        sketch.Call(time, node, "write", "k", error, "1");
        sketch.Calls(time, 50, "n2", "read");

        return Judge(sketch.Run).Results[0].Requests.Single().Reason;
    }

    [TestCase("read", 52, ExpectedResult = Verdict.Valid)]
    [TestCase("write incr enqueue", 60, ExpectedResult = Verdict.Invalid)]
    public Verdict An_error_that_is_listed_as_an_answer_must_not_replace_every_write(string functions, int until)
    {
        var run = Fail(CreateRun(), "ERR later", one => one.Time > RunSketch.At(45)
            && one.Time < RunSketch.At(until) && functions.Split(' ').Contains(one.Function));
        var row = new LawfulErrorExplanation("later", ErrorMeaning.Answer).Row;

        return Judge(run with { LawfulErrors = [row] }).Verdict;
    }

    [TestCase("k1", ExpectedResult = "lawful")]
    [TestCase("k2", ExpectedResult = "unexplained")]
    public string A_conflict_needs_another_write_of_its_key(string written)
    {
        var sketch = new RunSketch();
        sketch.Call(9, "n1", "write", written, value: "1");
        sketch.Call(9, "n2", "write", "k1", Conflict, "2");

        return Judge(sketch.Run).Results[0].Requests.Single().Reason;
    }

    [TestCase(1, 0.4, 40, ExpectedResult = Verdict.Valid)]
    [TestCase(1, 0.4, 3, ExpectedResult = Verdict.Unknown)]
    [TestCase(1, 0.4, 1, ExpectedResult = Verdict.Unknown)]
    [TestCase(1, 1.9, 3, ExpectedResult = Verdict.Invalid)]
    [TestCase(0, 0.4, 40, ExpectedResult = Verdict.Invalid)]
    [TestCase(0, 0.4, 400, ExpectedResult = Verdict.Valid)]
    public Verdict Timeouts_need_evidence_that_others_took_the_CPU(double cpu, double cores, int oneIn)
    {
        var run =
            Fail(CreateRun(), TimedOut, one => one.Time > RunSketch.At(42) && one.Index / 2 % oneIn == 0, wait: 1);

        return Judge(run with { Load = LoadOf(cpu, cores) }).Verdict;
    }

    [TestCase(2, 0.2, ExpectedResult = Verdict.Valid)]
    [TestCase(4, 0.2, ExpectedResult = Verdict.Unknown)]
    [TestCase(4, 1.9, ExpectedResult = Verdict.Invalid)]
    public Verdict A_key_that_never_answers_does_not_pass_under_load(int tries, double cores)
    {
        var sketch = new RunSketch();
        for (var attempt = 1; attempt <= tries; attempt++)
            sketch.Call(4 * attempt, "n1", "write", "k", value: "1");

        return Judge(Fail(sketch.Run, TimedOut, _ => true, wait: 4) with { Load = LoadOf(1, cores) }).Verdict;
    }

    [TestCase("BUSY server overloaded", 12, 0.2, ExpectedResult = Verdict.Unknown)]
    [TestCase("BUSY server overloaded", 12, 1.9, ExpectedResult = Verdict.Invalid)]
    [TestCase(Conflict, 1, 0.2, ExpectedResult = Verdict.Unknown)]
    [TestCase(Conflict, 12, 0.2, ExpectedResult = Verdict.Invalid)]
    public Verdict A_blockage_is_proven_only_by_what_starvation_cannot_explain(string error, int times, double cores)
    {
        var sketch = new RunSketch();
        for (var attempt = 0; attempt < 8; attempt++)
            sketch.Call(4 + (4 * (attempt / 2)), "n1", "write", "k", value: "1");
        for (var attempt = 0; attempt < times; attempt++)
            sketch.Call(20.5 + (0.85 * attempt), "n1", "write", "k", error, "1");

        var run = Fail(sketch.Run, TimedOut, one => one.Error is null, wait: 4);

        return Judge(run with { Load = LoadOf(1, cores) }).Verdict;
    }

    [Test]
    public void A_key_is_not_blocked_while_every_answer_is_slow()
    {
        var sketch = new RunSketch();
        for (var attempt = 1; attempt <= 8; attempt++)
            sketch.Call(2 * attempt, "n1", "read", $"k{attempt % 2}", attempt % 2 == 0 ? TimedOut : null);
        var late = sketch.Run.History.Select(one => one with { Time = one.Time + RunSketch.At(one.Index % 2 * 4) });

        var run = sketch.Run with { History = new History([.. late]), Load = LoadOf(1, 0.2) };

        Assert.That(Judge(run).Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase(true, false, "reads-stalled")]
    [TestCase(false, false, "writes-stalled")]
    [TestCase(true, true, null)]
    public void A_freeze_on_a_starved_machine_is_a_stall_if_other_requests_are_prompt(
        bool reads, bool all, string? kind)
    {
        var run = Fail(CreateRun(), TimedOut, one => one.Time > RunSketch.At(45) && one.Time < RunSketch.At(48)
            && (all || (one.Function == "read") == reads));

        var result = new StallChecker(ClientRequest.Of, []).Check(run with { Load = LoadOf(1, 0.2) }, default);

        Assert.That(result.Findings.SingleOrDefault()?.Kind, Is.EqualTo(kind));
    }

    [TestCase(30, 32, ExpectedResult = Verdict.Valid)]
    [TestCase(45, 55, ExpectedResult = Verdict.Invalid)]
    public Verdict A_reworded_error_is_allowed_where_its_meaning_is(int from, int to)
    {
        var run =
            Fail(CreateRun(), "ERR no primary", one => one.Time > RunSketch.At(from) && one.Time < RunSketch.At(to));
        var row = new LawfulErrorExplanation("no primary", ErrorMeaning.NoLeader).Row;

        return Judge(run with { LawfulErrors = [row] }).Verdict;
    }

    [Test]
    public void A_known_issue_gives_its_reason_to_failures_that_are_no_violation()
    {
        var sketch = new RunSketch().Calls(1, 3, "n1", "read");
        for (var time = 4; time < 18; time += 2)
            sketch.Call(time, "n1", "write", "k", Conflict, "1");

        var verdict = sketch.Explain(new FailuresExplanation("conflict"));

        Assert.That(Judge(sketch.Run).Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(verdict.Results[^1].Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(verdict.Requests.Single(), Is.EqualTo(new RequestCount("known-issue", "K-1", 7, 0, Conflict)));
    }

    [TestCase(31.1, ExpectedResult = Verdict.Valid)]
    [TestCase(35, ExpectedResult = Verdict.Valid)]
    [TestCase(50, ExpectedResult = Verdict.Invalid)]
    public Verdict Unlisted_errors_must_end_with_the_fault(double until) =>
        Judge(Fail(CreateRun(), "ERR no primary", one => one.Time > RunSketch.At(30.1) && one.Time < RunSketch.At(until)))
            .Verdict;

    [TestCase("ERR unknown command 'SET'")]
    [TestCase("EntityTooSmall: part 1 is too small")]
    public void A_rejection_that_the_history_refutes_is_a_violation(string error) =>
        Assert.That(Judge(Fail(CreateRun(), error, one => one.Index == 601)).Verdict, Is.EqualTo(Verdict.Invalid));

    [TestCase(1.1, ExpectedResult = Verdict.Invalid)]
    [TestCase(60, ExpectedResult = Verdict.Valid)]
    public Verdict A_receipt_expires_only_with_its_visibility_timeout(double time)
    {
        var sketch = new RunSketch();
        sketch.Call(1, "n1", "receive", "q", value: "7");
        sketch.Call(time, "n1", "delete", "q", "InvalidParameterValue: The receipt handle has expired.", "7");

        return Judge(sketch.Run).Verdict;
    }

    [TestCase("timed-out", "anything", ExpectedResult = Verdict.Valid)]
    [TestCase("given-up", "anything", ExpectedResult = Verdict.Valid)]
    [TestCase("wrong-reply", TimedOut, ExpectedResult = Verdict.Invalid)]
    [TestCase("node-error", "NoSuchBucket: not sent", ExpectedResult = Verdict.Invalid)]
    public Verdict The_recorded_failure_decides_and_not_its_text(string failure, string error)
    {
        var run = Fail(CreateRun(), error, one => one.Index == 601);
        var typed = run.History.Select(
            one => one.Index == 601 ? one with { RecordedFailure = Failures.Parse(failure) } : one);

        return Judge(run with { History = new History([.. typed]) }).Verdict;
    }

    [Test]
    public void A_failure_is_stored_with_its_operation([Values("plain", "a \"quoted\" text")] string error)
    {
        var failed = CreateRun().History[1] with { Error = error, RecordedFailure = Failure.NotSentInTime };
        var line = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(line))
            OperationJson.Write(json, failed);

        Assert.That(new OperationParser().Parse(line.WrittenSpan), Is.EqualTo(failed));
    }

    [TestCase(1, ExpectedResult = "known")]
    [TestCase(3, ExpectedResult = "new")]
    public string An_entry_that_explains_a_part_of_the_internal_errors_does_not_accept_the_rest(int others)
    {
        var sketch = new RunSketch();
        for (var at = 0; at < 12; at++)
        {
            sketch.Call(2 * at, "n1", at < others ? "delete" : "send", "q", "InternalFailure: internal error", "1");
            sketch.Call((2 * at) + 1, "n1", "write", "k", value: "1");
        }

        return sketch.Explain(new FailuresExplanation("internal error") { Commands = ["send"] }).Labels();
    }

    [TestCase(2, ExpectedResult = Verdict.Valid)]
    [TestCase(9, ExpectedResult = Verdict.Unknown)]
    public Verdict Allowed_rejections_must_leave_enough_successes_to_check(int losers)
    {
        var sketch = new RunSketch();
        for (var call = 0; call < 20 * (losers + 1); call++)
        {
            var (round, turn) = Math.DivRem(call, losers + 1);
            sketch.Call(round, "n1", "write", "k", turn == 0 ? null : Conflict, "1");
        }

        return Judge(sketch.Run).Verdict;
    }

    [TestCase(1, ExpectedResult = Verdict.Valid)]
    [TestCase(2, ExpectedResult = Verdict.Invalid)]
    public Verdict An_internal_error_must_not_recur_while_other_writes_commit(int times) => Judge(
        Fail(CreateRun(), "InternalFailure: internal error", one => one.Index == 4001 || one.Index == 3801 + (200 * times)))
        .Verdict;

    [Test]
    public void Failed_and_explained_requests_are_not_counted_as_decided()
    {
        var sketch = new RunSketch();
        sketch.Call(1, "n1", "read", "k");
        sketch.Call(2, "n1", "read", "k", "EOF");
        sketch.Call(3, "n1", "read", "k", "invalid header");

        Assert.That(
            sketch.Explain(new FailuresExplanation("invalid")).Shares,
            Is.EqualTo([new DecidedShare("registers", "reads", Decided: 1, Failed: 1, Excused: 1, Skipped: 0)]));
    }

    private static RunVerdict Judge(RunRecord run) => RunVerdict.Judge(
        run with { RequestOf = ClientRequest.Of },
        [new AvailabilityChecker(ClientRequest.Of), new PersistentErrorChecker()],
        CancellationToken.None);

    private static RunSketch CreateTimeline() => new RunSketch().Elect(0.5, "n1")
        .Event(5, RunEventKind.RolloutBegin, "cutover").Event(6, RunEventKind.RolloutEnd, "cutover")
        .Fault(10, 20, "kill", "n3").Fault(30, 35, "pause", "n1").Elect(33, "n2");

    private static RunRecord CreateRun(int seed = 1)
    {
        var (random, sketch) = (new Random(seed), CreateTimeline());
        for (var time = 1.0; time < 60; time += 0.025)
        {
            var (node, function) = (random.GetItems(Nodes, 1)[0], random.GetItems(Functions, 1)[0]);
            var error = time is > 30 and < 33 ? NoLeader : time is > 10 and < 20 && node == "n3" ? "EOF" : null;
            sketch.Call(time, node, function, $"k{random.Next(5)}", error, "1");
        }

        return sketch.Run;
    }

    private static RunRecord Fail(RunRecord run, string error, Predicate<Operation> fails, int wait = 0) => run with
    {
        History = new History([.. run.History.Select(one => one.Type != OperationType.Invoke && fails(one)
            ? one with { Type = OperationType.Info, Error = error, Time = one.Time + RunSketch.At(wait) }
            : one)]),
    };

    private static ImmutableArray<MachineLoad> LoadOf(double cpu, double cores) => MachineLoads.Measure(
    [
        .. Enumerable.Range(0, 65).SelectMany(second => new ResourceSample[]
        {
            new(RunSketch.At(second)) { CpuPressureSeconds = second * cpu },
            new(RunSketch.At(second)) { Node = "n1", Use = new ResourceUse { CpuSeconds = second * cores } },
        }),
    ]);
}
