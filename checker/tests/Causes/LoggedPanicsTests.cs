using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Tests.Causes.NodeErrors;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

internal sealed class LoggedPanicsTests
{
    private const string Stamp = "2026/12/25 18:13:58 ";
    private const string Crash = "node-down: panic: closed in kv.(*Store).scan";

    private static readonly string[] Panic = FatalReportsTests.Stack("panic: closed");

    [Test]
    public void A_crash_is_one_finding_whether_or_not_its_exit_is_recorded([Values] bool isRecorded)
    {
        var run = new RunSketch().Log("n2", Panic);

        var cause = (isRecorded ? run.Exit(4, "n2", Panic) : run).Causes().Single();

        Assert.That((cause.Signature, cause.Mechanism, cause.Findings), Is.EqualTo((Crash, "node-died", 1)));
    }

    [Test]
    public void A_recorded_crash_does_not_hide_another() => Assert.That(
        new RunSketch().Log("n2", Panic).Exit(4, "n2", FatalReportsTests.Stack("panic: other")).Signatures(),
        Has.Count.EqualTo(2).And.Member(Crash));

    [TestCase("n2", 60, 0)]
    [TestCase("n1", 60, 1)]
    [TestCase("n2", 20, 1)]
    public void A_disk_fault_allows_a_crash_only_on_its_node_and_in_its_time(string node, double end, int causes) =>
        Assert.That(
            new RunSketch().Log("n2", ["2026/12/25 18:13:00 start", Stamp + "later", .. Panic])
                .Fault(10, end, "write-error", node).Signatures(),
            Has.Count.EqualTo(causes));

    [Test]
    public void A_handler_panic_names_its_function([Values("http", "http2")] string server) => Assert.That(
        new RunSketch().Log("n2", FatalReportsTests.Stack($"{Stamp}{server}: panic serving [::1]:504: closed")).Signatures(),
        Is.EqualTo(["panic-recovered: closed in kv.(*Store).scan"]));

    [TestCase("WARN hook failed id=1 panic=\"runtime error: index out of range [3]\"", "hook failed: index out of range")]
    [TestCase(
        @"ERROR hook failed panic=boom stack=""goroutine 7 [running]:\nmain.guard()\n\ta.go:1\npanic({0x1})\n\tp.go:2"
            + @"\nmain.hook()\n\ta.go:3\n""",
        "boom in main.hook")]
    public void A_panic_that_slog_reports_does_not_hide_a_later_crash(string line, string variant) => Assert.That(
        new RunSketch().Log("n2", [Stamp + line, .. Panic]).Signatures(),
        Is.EquivalentTo([$"panic-recovered: {variant}", Crash]));

    [TestCase("""{"level":"WARN","msg":"hook failed","panic":"boom"}""", "hook failed: boom")]
    [TestCase("""{"msg":"hook failed","job":{"panic":"boom"}}""", "hook failed: boom")]
    [TestCase("time=2026-12-25T18:13:58Z level=INFO msg=\"hook failed\" panic=boom", "hook failed: boom")]
    [TestCase(Stamp + "WARN hook failed err=\"send on closed channel\"", "hook failed: send on closed channel")]
    [TestCase(Stamp + "job 7 id=3 ended: runtime error: integer divide by zero", "integer divide by zero")]
    [TestCase("recovered from panic: boom", "recovered from panic: boom")]
    [TestCase(Stamp + "state %!v(PANIC=String method: runtime error: index out of range [1])", "index out of range")]
    [TestCase("""{"msg":"oops","trace":"runtime.gopanic\n\tp.go:2\nmain.hook\n\ta.go:3"}""", "oops in main.hook")]
    [TestCase("oops\ngoroutine 7 [running]:\npanic({0x1})\n\tp.go:2\nmain.hook()\n\ta.go:3", "oops in main.hook")]
    public void A_recovered_panic_is_found_in_any_format(string log, string variant) => Assert.That(
        new RunSketch().Log("n2", log.Split('\n')).Signatures(), Is.EqualTo([$"panic-recovered: {variant}"]));

    [Test]
    public void The_stack_of_a_crash_is_no_recovered_panic_when_a_line_interrupts_it() => Assert.That(
        new RunSketch().Log("n2", "panic: x", Stamp + "tick", "goroutine 7 [running]:", "panic({0x1})", "\tp.go:2")
            .Signatures(),
        Is.EqualTo(["node-down: panic: x"]));

    [TestCase("ERR runtime error: integer divide by zero stack traceback: [G]: ?", "integer divide by zero")]
    [TestCase("InternalError: assignment to entry in nil map", "assignment to entry in nil map")]
    [TestCase("ERR runtime error: attempt to index a nil value", null)]
    [TestCase("NOTLEADER leadership lost", null)]
    public void A_panic_in_a_reply_counts_even_during_a_fault(string error, string? variant)
    {
        var client = new RunSketch().Fault(1, 9, "partition", "n2");
        client.Call(4, "n2", "write", "k", error);
        var admin = new RunSketch().Event(4, RunEventKind.Note, "bootstrap", "n2", new RolloutAttempted("", error));

        Assert.That(
            new[] { client, admin }.Select(run => run.Signatures().SingleOrDefault(signature =>
                variant is not null || !signature!.StartsWith("keeps-failing", StringComparison.Ordinal))),
            Is.All.EqualTo(variant is null ? null : $"panic-recovered: {variant}"));
    }

    [TestCase("""{"level":"WARN","msg":"slow apply","panic":false,"panics":0}""")]
    [TestCase("""{"msg":"not found","key":"runtime error: index out of range","panic":null}""")]
    [TestCase(Stamp + "INFO panic recovery is enabled recovered=12")]
    [TestCase("SIGQUIT: quit")]
    [TestCase("WARNING: DATA RACE")]
    [TestCase(Stamp + "INFO settings panic_on_corruption=false")]
    [TestCase(Stamp + "WARN slow request panic=false")]
    [TestCase(Stamp + "WARN bad request key=\"a panic=b\"")]
    public void Other_lines_and_stacks_are_no_panic(string head) =>
        Assert.That(new RunSketch().Log("n2", FatalReportsTests.Stack(head)).Signatures(), Is.Empty);

    [TestCase("error=\"user script: panic: no stock\"", ExpectedResult = 0)]
    [TestCase("script=\"panic: no stock\"", ExpectedResult = 0)]
    [TestCase("error=\"panic: boom\"", ExpectedResult = 1)]
    [TestCase("error=\"apply: recovered from panic: boom\"", ExpectedResult = 1)]
    public int A_quoted_text_without_a_stack_is_no_panic(string attribute) =>
        new RunSketch().Log("n2", $"{Stamp}WARN script failed {attribute}").Causes().Length;

    [TestCase(1, "no such key", null)]
    [TestCase(0, "no such key", "node-down: no such key")]
    [TestCase(2, "panic: closed", "node-down: panic: closed")]
    [TestCase(139, "", "node-down: signal 11")]
    public void Only_exit_code_1_is_a_refusal(int code, string line, string? signature) => Assert.That(
        new RunSketch().Refuse(4, "n2", line, StartReason.ForgedSidecar, code).Start(5, "n2")
            .Causes().SingleOrDefault(cause => !cause.First.IsDoubt)?.Signature,
        Is.EqualTo(signature));

    [Test]
    public void Only_the_first_goroutine_has_crashed([Values("fatal error: bad map", "SIGABRT: abort")] string head)
    {
        string[] output = [.. FatalReportsTests.Stack(head), "", "goroutine 1 [select]:", "main.idle()", "\tmain.go:3"];

        Assert.That(new RunSketch().Exit(4, "n2", output).Causes().Single().First.Frames, Has.Length.EqualTo(2));
    }

    [TestCase("pebble: fatal commit error: closed", "registration: no leader", "fatal commit error: closed")]
    [TestCase("open the store: closed", "INFO fsm compacted", "open the store: closed")]
    [TestCase("open the store: closed", "ERROR send failed: EOF", "open the store: closed")]
    [TestCase("ERROR giving up err=\"store closed\"", "[JOB 1] WAL 2: replayed", "store closed")]
    [TestCase("WARN not fatal: retrying", "store closed", "store closed")]
    public void An_exit_is_named_after_its_fatal_line(string earlier, string last, string variant)
    {
        var exit = new NodeExited(1, Stamp + last)
        {
            Output = ["2026/12/25 18:13:50 an old fatal error: survived", Stamp + earlier, Stamp + last],
        };

        var run = new RunSketch().Event(4, RunEventKind.NodeExit, ExitReason.Itself, "n2", exit);

        Assert.That(run.Signatures(), Is.EqualTo([$"node-down: {variant}"]));
    }
}
