using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class HiddenDecryptionsTests
{
    private const string Mismatch = "store: decrypt value: store: encrypted value failed integrity check";
    private const string NoKey = "store: decrypt value: key_id=3: encryption: unknown key_id";

    [Test]
    public void A_counted_failure_is_a_violation_during_any_fault(
        [Values("pause", "partition-leader", "disk-full")] string fault) => Assert.That(
        Count(new RunSketch().Fault(10, 30, fault, "n2"), 20).Signatures(),
        Is.EqualTo(["decryption-failed: tag mismatch"]));

    [TestCase($"ERROR s3 internal error error=\"{Mismatch}\"", "tag mismatch")]
    [TestCase($"WARN sqs reaper pass failed err=\"{NoKey}\"", "unknown key")]
    [TestCase("ERROR sqs adapter internal error err=\"store: decode envelope: too short\"", "malformed value")]
    [TestCase("WARN cannot unwrap with the KEK: message authentication failed", null)]
    [TestCase("ERROR s3 internal error error=\"context deadline exceeded\"", null)]
    public void Only_the_errors_of_the_store_count_in_a_log(string line, string? reason) => Assert.That(
        Find(Log(new RunSketch(), line)).Select(found => found.Variant),
        Is.EqualTo(reason is null ? [] : new[] { reason }));

    [TestCase(StartReason.SpoiltDisk)]
    [TestCase(StartReason.WipedSidecar)]
    [TestCase(StartReason.DroppedFlags)]
    public void Damage_by_the_suite_excuses_only_the_process_that_has_it(string reason)
    {
        var run = new RunSketch().Start(20, "n2", reason).Start(40, "n2", StartReason.Newcomer);

        var found = Find(Count(Count(Count(run, 10), 30), 60));

        Assert.That(found.Select(one => one.Time), Is.EqualTo([RunSketch.At(10), RunSketch.At(60)]));
    }

    [TestCase(NoKey, ExpectedResult = 0)]
    [TestCase(Mismatch, ExpectedResult = 1)]
    public int An_exit_stands_only_for_failures_with_its_own_reason(string logged) =>
        Find(Log(new RunSketch(), $"WARN close failed error={logged}").Exit(21, "n2", $"stopped: {NoKey}")).Count;

    [TestCase(Mismatch, ExpectedResult = 0)]
    [TestCase("internal error", ExpectedResult = 1)]
    public int A_failure_that_a_reply_names_is_not_reported_again(string error)
    {
        var run = Count(new RunSketch(), 20);
        run.Call(19, "n1", "read", "k", error);
        return Find(run).Count;
    }

    private static RunSketch Count(RunSketch run, double time) => run.Event(
        time, RunEventKind.Note, DecryptionFailed.Note, "n2", new DecryptionFailed(DecryptionSigns.TagMismatch, 1));

    private static RunSketch Log(RunSketch run, string line) =>
        run.Log("n2", "2026/12/25 18:13:00 start", $"2026/12/25 18:13:20 {line}");

    private static List<Finding> Find(RunSketch run) =>
        [.. run.Check(new RefusalChecker()).Findings.Where(found => found.Kind == RunKinds.DecryptionFailed)];
}
