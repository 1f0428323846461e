using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>Several shipped bugs end in one refusal, and only their triggers tell them apart.</summary>
[TestFixture]
internal sealed class ShippedStopsTests
{
    private const string NoRow = "encryption startup guard: local_epoch rollback: writer-registry has no row for "
        + "full_node_id=0x8b37d07b558d826 dek_id=3 but storage_envelope_active=true; cannot prove nonce monotonicity "
        + "for the active DEK before startup bump: encryption: sidecar local_epoch for the active storage DEK is at "
        + "or below the local writer-registry's last_seen_local_epoch, which would replay the GCM nonce prefix under "
        + "the same DEK; refusing to start";

    [TestCase("key-service-outage", "applier: kek-unwrap rotation DEK: denied", ExpectedResult = "U-144")]
    [TestCase("kill", "applier: kek-unwrap rotation DEK: denied", ExpectedResult = "U-06")]
    [TestCase("key-service-outage", "ready", ExpectedResult = "U-06")]
    public string? A_missing_row_after_a_failed_unwrap_is_not_taken_for_a_restart(string fault, string line) => Judge(
        line,
        At(8, RunEventKind.FaultBegin, fault, new FaultBegan("f1")),
        At(9, RunEventKind.RolloutBegin, "rotate-storage", data: null),
        At(11, RunEventKind.FaultEnd, fault, new FaultEnded("f1", Note: null)),
        Refuse(NoRow));

    [TestCase(0, true, ExpectedResult = "U-131")]
    [TestCase(0, false, ExpectedResult = null)]
    [TestCase(2, true, ExpectedResult = null)]
    public string? Only_a_passing_refusal_of_epoch_0_is_the_first_replay_of_a_bootstrap(int epoch, bool startsAgain)
    {
        var refusal = Refuse("encryption startup guard: local_epoch rollback after raft replay: "
            + $"sidecar local_epoch={epoch} <= registry last_seen_local_epoch={epoch} (dek_id=1) after raft replay");
        var start = At(13, RunEventKind.NodeStart, StartReason.Restart, new NodeStarted(StartResult.Ready));

        return Judge("ready", startsAgain ? [refusal, start] : [refusal]);
    }

    private static RunEvent At(long second, string kind, string name, EventData? data) =>
        new(second * 1_000_000_000, kind, name, ["n1"], null) { Data = data };

    private static RunEvent Refuse(string error) => At(
        12,
        RunEventKind.NodeStart,
        StartReason.Restart,
        new NodeStarted(StartResult.Refused) { ExitCode = 1, Message = error });

    /// <param name="line">What the node logs after 10 s.</param>
    private static string? Judge(string line, params RunEvent[] events)
    {
        var log = Encoding.UTF8.GetBytes($"2026/01/01 00:00:00 ready\n2026/01/01 00:00:10 {line}");
        var first = At(0, RunEventKind.NodeStart, StartReason.First, new NodeStarted(StartResult.Ready));
        var run = new RunRecord
        {
            History = new History([]),
            Nodes = ["n1"],
            Timeline = [first, .. events],
            Disks = [new DiskImage("n1", CaptureLabel.Final, [DiskFile.Of("node.log", log)])],
        };
        var result = new RefusalChecker().Check(run, CancellationToken.None);
        var issues = KnownIssueFile.ReadShipped().Where(issue => issue.Id is "U-05" or "U-06" or "U-131" or "U-144")
            .Select(issue => new ExplainedIssue(issue.Id, issue.Id, issue.CompleteExplanations()));

        return new SecondCheck(run, (_, _) => result)
            .Apply(new RunVerdict([result]), [.. issues])
            .Causes.Single().Known;
    }
}
