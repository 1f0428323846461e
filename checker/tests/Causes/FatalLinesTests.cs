using System.Text;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

public sealed class FatalLinesTests
{
    [TestCase("panic: nil map")]
    [TestCase("fatal error: out of memory")]
    [TestCase("WARNING: DATA RACE")]
    [TestCase("unknown key; halting apply")]
    [TestCase("engine shutting down due to error")]
    [TestCase("Unhandled exception. System.IO.IOException")]
    public void The_first_line_that_tells_of_a_halt_is_found(string line) =>
        Assert.That(
            Find($"well\n{line}\npanic: later").Single(),
            Is.EqualTo(new Finding("halted", $"n1 halted: {line}") { Node = "n1", Capture = "final", File = "node.log", Offset = 5 }));

    [TestCase(CaptureLabel.LeftBehind, "node.log", 1)]
    [TestCase("early", "node.log", 0)]
    [TestCase(CaptureLabel.Final, "notes.txt", 0)]
    public void Only_logs_at_the_end_of_the_run_are_read(string label, string path, int count) => Assert.That(Find("panic: x", label, path), Has.Count.EqualTo(count));

    [TestCase(300, "")]
    [TestCase(301, "…")]
    public void A_line_is_cut_after_300_characters(int length, string end) =>
        Assert.That(Find("panic: ".PadRight(length, 'x')).Single().Message, Is.EqualTo("n1 halted: " + "panic: ".PadRight(300, 'x') + end));

    private static List<Finding> Find(string log, string label = CaptureLabel.Final, string path = "node.log") =>
        [.. FatalLines.Of(TestRun.Of([new Disk("n1", label).With(path, Encoding.UTF8.GetBytes(log)).Image], []))];
}
