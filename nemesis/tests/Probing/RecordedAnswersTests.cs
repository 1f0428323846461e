using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis.Faults;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Tests.Probing;

/// <summary>The probes against answers that were recorded from elastickv d9a031d and its pull request 1058.</summary>
internal sealed class RecordedAnswersTests
{
    private static readonly ILookup<string, Recording> Recordings = ReadRecordings();

    [Test]
    public void Each_recorded_answer_gets_its_outcome([Values("call", "start", "read")] string source)
    {
        Assert.That(Recordings[source], Is.Not.Empty);
        foreach (var recorded in Recordings[source])
            Assert.That(Check(recorded), Is.EqualTo(recorded.Outcome), $"{recorded}");
    }

    [Test]
    public void The_refusal_of_one_guard_does_not_satisfy_another()
    {
        var refusals = Recordings["start"].Where(one => one.Outcome == "kept").ToList();
        var pairs = from one in refusals
                    from other in refusals
                    where !ReasonsOf(one).Intersect(ReasonsOf(other), StringComparer.Ordinal).Any()
                    select one with { Text = other.Text };

        Assert.That(pairs.Where(swapped => Check(swapped) == "kept"), Is.Empty);

        static string[] ReasonsOf(Recording recorded) =>
            (Probes.All.Single(probe => probe.Name == recorded.Probe).Reason ?? "").Split('|');
    }

    [Test]
    public void The_right_reason_with_another_exit_code_breaks_a_promise() =>
        Assert.That(Check(Recordings["start"].First() with { Code = "2" }), Is.EqualTo("broken"));

    [TestCase("$-1", "broken")]
    [TestCase("+version 1", "broken")]
    [TestCase("-NOTLEADER leader not found", "inconclusive")]
    public void An_edited_row_must_give_an_error_of_its_own(string reply, string outcome) =>
        Assert.That(Check(Recordings["read"].First() with { Text = reply }), Is.EqualTo(outcome));

    [Test]
    public void A_refusal_is_checked_against_the_kind_of_tampering()
    {
        var wrongKey = Recordings["start"].Single(one => one.Probe.EndsWith("(another key)", StringComparison.Ordinal));
        var refusal = new NodeStarted(StartResult.Refused) { ExitCode = 1, Message = wrongKey.Text };

        var accepted = WrongKek.Every.Where(way => new ProbeChecker().Check(
            RunOf(
                RunEvent.Of(1, RunEventKind.Tampered, StartReason.WrongKek, ["n1"], new NodeTampered(way)),
                RunEvent.Of(2, RunEventKind.NodeStart, StartReason.WrongKek, ["n1"], refusal)),
            CancellationToken.None).Verdict == Verdict.Valid);

        Assert.That(accepted, Is.EqualTo(["another key", "the next key, which others have beside the present one"]));
    }

    [TestCase(true, ExpectedResult = Verdict.Unknown)]
    [TestCase(false, ExpectedResult = Verdict.Valid)]
    public Verdict The_reason_of_a_tampered_start_is_checked_only_on_request(bool isChecked)
    {
        var refusal = new NodeStarted(StartResult.Refused) { ExitCode = 1, Message = "address already in use" };
        var run = RunOf(
            RunEvent.Of(1, RunEventKind.Tampered, StartReason.WrongKek, ["n1"], new NodeTampered("another key")),
            RunEvent.Of(2, RunEventKind.NodeStart, StartReason.WrongKek, ["n1"], refusal));

        return new ProbeChecker { ChecksTamperedStarts = isChecked }.Check(run, CancellationToken.None).Verdict;
    }

    [Test]
    public void A_refused_cutover_names_the_absent_member()
    {
        var refusal = Recordings["call"].First(one => one.Probe == Probes.StorageVoterDown.Name).Text;

        Assert.That(NodeIds.All(3).Where(node => AbsentMember.Names(refusal, node)), Is.EqualTo(["n2"]));
    }

    [Test]
    [Category("Slow")]
    public void The_shipped_issue_lists_exactly_the_recorded_halts()
    {
        var exits = Recordings["halt"].Select(halt =>
            RunEvent.Of(1, RunEventKind.NodeExit, ExitReason.Itself, ["n1"], new NodeExited(1, halt.Text)));
        var issue = KnownIssueFile.ReadShipped().Single(issue => issue.Id == "U-56");

        var found = new RefusalChecker().Check(RunOf([.. exits]), CancellationToken.None).Findings;

        Assert.That(
            found.Where(
                one => !one.IsDoubt).Select(one => $"node-down: {one.Variant}").Distinct(StringComparer.Ordinal),
            Is.EquivalentTo(issue.Explanations.OfType<NodeDownExplanation>().SelectMany(down => down.Signature)));
    }

    [Test]
    public void The_output_of_the_commands_is_read()
    {
        Assert.That(
            Recordings["command"].Select(one => CommandOutput.FindNumber(new(0, one.Text), "applied_index")),
            Is.EqualTo([13, 30, 45, 48, 50, 59]));
        Assert.That(CommandOutput.Find(new(0, Recordings["node-id"].Single().Text), "node_id"), Is.EqualTo("0xd9d9"));
        var status = CommandOutput.ParseStatus(new(0, Recordings["status"].Single().Text))!;
        Assert.That(status, Has.Property("ActiveStorage").EqualTo(3).And.Property("RaftCutover").EqualTo(45));
        Assert.That(CommandOutput.FindNumber(new(0, Recordings["status"].Single().Text), "local_epoch"), Is.Zero);
        Assert.That(status.Keys, Is.EqualTo([1, 2, 3, 4]));
        Assert.That(CommandOutput.ParseStatus(new(1, Recordings["status"].Single().Text)), Is.Null);
    }

    [Test]
    public void Absent_metrics_are_unsupported_and_wrong_ones_differ()
    {
        const string Series = "elastickv_encryption_active_dek_id";
        var sidecar = new Sidecar
        {
            Version = 2,
            RaftAppliedIndex = 9,
            StorageEnvelopeActive = false,
            StorageCutover = 0,
            RaftCutover = 0,
            ActiveStorage = 3,
            ActiveRaft = 4,
            Keys = ImmutableSortedDictionary<uint, SidecarKey>.Empty,
        };

        var absent = MetricProbes.CompareKeys(Recordings["metrics"].Single().Text, sidecar);
        var stale =
            MetricProbes.CompareKeys(Series + "{purpose=\"storage\"} 3\n" + Series + "{purpose=\"raft\"} 2", sidecar);

        Assert.That(absent.Select(answer => answer.Result), Is.All.EqualTo(ProbeResult.Unsupported));
        Assert.That(stale.Take(2).Select(answer => answer.Answer == answer.Expected), Is.EqualTo([true, false]));
    }

    private static string Check(Recording recorded)
    {
        var answer = recorded switch
        {
            { Source: "read" } => RedisProbes.Classify(recorded.Text),
            { Source: "start" } =>
                new(ProbeResult.Refused,
                    recorded.Text)
                { ExitCode = int.Parse(recorded.Code, CultureInfo.InvariantCulture) },
            { Code: "OK" } => Prober.Classify(null),
            _ => Prober.Classify(new GrpcException(Enum.Parse<GrpcStatus>(recorded.Code), recorded.Text)),
        };
        answer = recorded.Probe == Probes.LateBootstrap.Name ? HaltingCall.AllowRepeat(answer) : answer;
        var run = RunOf(RunEvent.Of(1, EffectObserved.Kind, "fault", ["n1"], answer with { Probe = recorded.Probe }));
        var result = new ProbeChecker().Check(run, CancellationToken.None);
        return result.Findings.FirstOrDefault()?.Kind switch
        {
            ProbeChecker.Broken => "broken",
            ProbeChecker.WrongReason => "wrong reason",
            _ => result.Looked.ContainsKey(recorded.Probe) ? "kept" : "inconclusive",
        };
    }

    private static RunRecord RunOf(params ImmutableArray<RunEvent> timeline) =>
        new() { History = new History([]), Timeline = timeline };

    private static ILookup<string, Recording> ReadRecordings()
    {
        using var reader = new StreamReader(typeof(Recording).Assembly.GetManifestResourceStream("upstream-answers")!);
        return reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonSerializer.Deserialize<Recording>(line, JsonSerializerOptions.Web)!)
            .ToLookup(recorded => recorded.Source, StringComparer.Ordinal);
    }

    /// <summary>
    /// The node's status or exit code and its text are recorded; probe and outcome are model-labelled.
    /// </summary>
    private sealed record Recording(string Source, string Probe, string Code, string Text, string Outcome);
}
