using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

internal class LifeOutputTests
{
    private static IEnumerable<string> Logged => Enumerable.Range(0, 1000).Select(number => $"2026/01/02 03:04:05 line {number}");

    private static IEnumerable<string> Stack => Enumerable.Range(0, 1000).Select(number => $"main.frame{number}()");

    [Test]
    public void Without_a_crash_the_last_lines_are_kept() =>
        Assert.That(ExitOutput.Of(Logged), Is.EqualTo(Logged.TakeLast(ExitOutput.TailLines)));

    [TestCase("panic: runtime error: makeslice: cap out of range")]
    [TestCase("fatal error: concurrent map writes")]
    [TestCase("flag provided but not defined: -nope")]
    public void A_long_report_is_kept_from_its_first_line(string first) =>
        Assert.That(
            ExitOutput.Of([.. Logged, first, .. Stack]),
            Is.EqualTo(Logged.TakeLast(ExitOutput.LinesBeforeReport).Append(first).Concat(Stack.Take(ExitOutput.ReportLines - 1))));

    [Test]
    public void A_recovered_panic_does_not_hide_the_last_log_lines() =>
        Assert.That(ExitOutput.Of(["panic: recovered", .. Logged]), Is.EqualTo(Logged.TakeLast(ExitOutput.TailLines)));

    [TestCase("flag provided but not defined: -nope", true)]
    [TestCase("invalid value \"x\" for flag -tsoBatchSize: parse error", true)]
    [TestCase("2026/01/02 03:04:05 flag --raftJoinMembers cannot be combined with raft bootstrap flags", true)]
    [TestCase("2026/01/02 03:04:05 encryption: --encryption-enabled is set but no KEK source (--kekFile) was provided", false)]
    [TestCase("panic: tocommit(9) is out of range [lastIndex(0)]", false)]
    public void Rejected_flags_are_distinguished_from_other_startup_errors(string line, bool isRejection) =>
        Assert.That(
            FlagRejection.Find("n1", new NodeExit(2, false, "usage") { Output = ExitOutput.Of([line, .. Stack.Take(5)]) })?.Reason,
            Is.EqualTo(isRejection ? line : null));
}
