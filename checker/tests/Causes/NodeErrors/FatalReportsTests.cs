using Elastickv.Jepsen.Checker.Causes.NodeErrors;

namespace Elastickv.Jepsen.Checker.Tests.Causes.NodeErrors;

internal sealed class FatalReportsTests
{
    [TestCase("panic: runtime error: makeslice: cap out of range", "panic: makeslice: cap out of range in kv.(*Store).scan")]
    [TestCase("panic: runtime error: index out of range [5] with length 3", "panic: index out of range in kv.(*Store).scan")]
    [TestCase(
        "panic: runtime error: invalid memory address or nil pointer dereference",
        "panic: nil pointer dereference in kv.(*Store).scan")]
    [TestCase("panic: unreachable", "panic: unreachable in kv.(*Store).scan")]
    [TestCase("panic: tocommit(9) is out of range [lastIndex(0)]. Was the log lost?", "panic: tocommit is out of range")]
    [TestCase("fatal error: concurrent map writes", "fatal error: concurrent map writes in kv.(*Store).scan")]
    [TestCase("WARNING: DATA RACE", "data race in kv.(*Store).scan")]
    public void A_crash_is_named_by_its_message_and_where_needed_by_its_first_own_frame(string head, string signature) =>
        Assert.That(FatalReports.Parse(Stack(head)).Single().Signature, Is.EqualTo(signature));

    [Test]
    public void Frames_of_libraries_are_left_out() => Assert.That(
        FatalReports.Parse(Stack("panic: x")).Single().Frames,
        Is.EqualTo(["kv.(*Store).scan.func1 (kv/store.go:1080)", "main.run (main.go:12)"]));

    [Test]
    public void An_unhandled_exception_has_frames_too() => Assert.That(
        FatalReports.Parse(
            ["Unhandled exception. System.IO.IOException: disk 3 is gone", "   at Elastickv.Node.Wal.Append(Int32 x)"])
            .Single().Signature,
        Is.EqualTo("unhandled exception: disk is gone in Node.Wal.Append"));

    [Test]
    public void Fatal_reports_are_split_at_their_first_lines()
    {
        string[] log =
        [
            "2026/12/25 18:13:20 well",
            .. Stack("panic: a"),
            .. Stack("panic: b"),
            "2026/12/25 18:13:21 bad key; halting apply"
        ];

        Assert.That(FatalReports.Parse(log).Select(error => (error.Line, error.IsCrash)), Is.EqualTo([(1, true), (12, true), (23, false)]));
    }

    internal static string[] Stack(string head) =>
    [
        head,
        "",
        "goroutine 366 [running]:",
        "go.etcd.io/raft/v3.(*raftLog).commitTo(0x1f1b, 0x9)",
        "\tmod/go.etcd.io/raft/v3@v3.6.0/log.go:324 +0x97",
        "github.com/bootjp/elastickv/kv.(*Store).scan.func1(0x1f1b, {0x1, {0x2c, 0x0}, ...}, ...)",
        "\telastickv/kv/store.go:1080 +0x97",
        "main.run()",
        "\t/src/elastickv/main.go:12 +0x2b0",
        "created by github.com/tidwall/redcon.serve in goroutine 271",
        "\tmod/github.com/tidwall/redcon@v1.6.2/redcon.go:386 +0x630",
    ];
}
