using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.GoRuntime;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Causes.GoRuntime;

internal sealed class GoReportsTests
{
    private const string Quit = "SIGQUIT: quit";

    [Test]
    public void A_race_is_named_by_the_nodes_own_functions_in_either_order()
    {
        string[] write = ["Write at 0x01 by goroutine 7:", .. Frames("runtime.copy", "bytes.Grow", "main.put.func1")];
        string[] read = ["Previous read at 0x01 by goroutine 8:", .. Frames("x/elastickv/kv.(*Map[int]).Get")];
        string[] created = ["Goroutine 7 (running) created at:", .. Frames("main.main")];
        var sketch = new RunSketch()
            .Log("n1", [RaceReport.Warning, .. write, .. read, .. created, new('=', 18), .. Frames("main.later")])
            .Log("n2", [RaceReport.Warning, .. read, .. write, RaceReport.Warning, write[0]]);

        var result = sketch.Check(GoReports.FindCheckers(sketch.Run).Single());
        var causes = GoReports.AddStacks(sketch.Run, CauseFinder.Find(sketch.Run, [result]));

        const string Both = "kv.(*Map).Get and main.put";
        Assert.That(result.Findings.Select(race => race.Variant), Is.EqualTo([Both, Both, ""]));
        Assert.That(
            causes.Single(cause => cause.First.Variant == Both).Stacks.Select(stack => stack.Frames.Length),
            Is.EqualTo([2, 1, 1]));
        result.AssertKinds("data-race");
    }

    [Test]
    public void A_log_without_a_data_race_adds_no_checker() =>
        Assert.That(GoReports.FindCheckers(new RunSketch().Log("n1", "ready").Run), Is.Empty);

    [Test]
    public void An_outage_shows_the_last_dump_of_each_node_with_contended_goroutines_first()
    {
        string[] idle = [.. Goroutine("select", "net.Accept"), .. Goroutine("GC", "runtime.gc", "internal/poll.Wait")];
        var sketch = new RunSketch()
            .Log("n1", [Quit, .. Goroutine("old", "main.a"), Quit, .. idle, .. Goroutine("sleep", "main.b")])
            .Log("n2", [Quit, .. idle, .. Goroutine("chan send, 2 minutes", "io.Send"), .. Lock()])
            .Log("n3", [Quit, .. idle, "2027/01/01 10:00:00 ready", .. Lock()])
            .Found("liveness", new Finding("not-live", "no write succeeded"));

        var stacks = GoReports.AddStacks(sketch.Run, sketch.Causes()).Single().Stacks;

        Assert.That(
            stacks.Select(stack => $"{stack.Title} {stack.Frames[0]}"),
            Is.EqualTo(
            [
                "1 goroutine on n2 [semacquire] sync.(*Mutex).Lock (a.go:7)",
                "1 goroutine on n2 [chan send] io.Send (a.go:7)",
                "1 goroutine on n1 [sleep] main.b (a.go:7)",
                "3 goroutines on n1, n2, n3 [select] net.Accept (a.go:7)",
            ]));

        static string[] Lock() => Goroutine("semacquire", "sync.runtime_Semacquire", "sync.(*Mutex).Lock", "main.c");
    }

    [TestCase(10, "1 goroutine on n1 [s9]")]
    [TestCase(12, "2 more stacks")]
    public void A_halt_shows_ten_stacks_of_the_first_dump_of_its_node(int count, string last)
    {
        var many = Enumerable.Range(0, count).SelectMany(at => Goroutine($"s{at}", "main.a"));
        var sketch = new RunSketch().Log("n1", [Quit, .. many, Quit]).Log("n2", [Quit, .. Goroutine("x", "main.b")])
            .Event(5, RunEventKind.NodeExit, ExitReason.Itself, "n1", new NodeExited(null, "it hangs"));

        var stacks = GoReports.AddStacks(sketch.Run, sketch.Causes()).Single().Stacks;

        Assert.That((stacks[0].Title, stacks[^1].Title), Is.EqualTo(("1 goroutine on n1 [s0]", last)));
    }

    private static string[] Goroutine(string state, params string[] calls) =>
        [$"goroutine 1 [{state}]:", .. Frames(calls)];

    private static IEnumerable<string> Frames(params string[] calls) =>
        calls.SelectMany(call => new[] { $"{call}()", "\t/src/a.go:7 +0x1" });
}
