using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Twins;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

[TestFixture]
internal sealed class AdminComparisonTests
{
    private const string Table = """
        protocol admin
        section state
        any Keys.${GetValue|GetCount|GetNote} {}
        section life
        first START 2 1
        first SEND:${n1|n2} state
        first Keys.Rotate:${n1|n2} {}
        first SEND:${n1|n2} state
        section more/starts
        first START 1 1
        case RESTART
        """;

    [Test]
    public async Task Equal_builds_pass_on_one_cluster_each()
    {
        var baseline = new KeyStore();

        var report = await CompareAsync(baseline, new KeyStore());

        Assert.That((report.Verdict, report.Equal, baseline.Clusters), Is.EqualTo((Verdict.Valid, 15, 1)));
    }

    [Test]
    public async Task A_call_that_only_one_side_accepts_is_one_cause_without_the_reads()
    {
        var report = await CompareAsync(new KeyStore(), new KeyStore { FollowerRotates = true });

        Assert.That(report.Differences.Single().Cause, Is.EqualTo("admin: Keys.Rotate is accepted"));
        Assert.That(report.Differences[0].Requests, Has.Length.EqualTo(2));
        Assert.That(report.Differences[0].Requests[^1], Does.EndWith("\"${N2_GROUP1:?}\" Keys/Rotate"));
    }

    [Test]
    public async Task A_refused_call_stays_if_the_difference_needs_it()
    {
        var report = await CompareAsync(new KeyStore(), new KeyStore { CountsRefusals = true });

        Assert.That(report.Differences.Single().Requests, Has.Length.EqualTo(3).And.One.EndsWith("Keys/Rotate"));
    }

    /// <summary>elastickv halts for reused key material, and with no earlier call for a missing sidecar.</summary>
    [Test]
    public async Task A_halt_is_not_shrunk_to_one_with_another_cause()
    {
        var report = await CompareAsync(new KeyStore(), new KeyStore { HaltsAtSecondRotation = true });

        Assert.That(report.Differences[0].Candidate, Does.Contain("reused"));
        Assert.That(report.Differences[0].Requests, Has.Exactly(2).EndsWith("Keys/Rotate"));
    }

    [Test]
    public async Task Each_new_value_of_a_field_is_an_item_of_its_own()
    {
        var report = await CompareAsync(new KeyStore(), new KeyStore { ExtraKeys = 5 });

        Assert.That(report.ListApprovals().Single().Items, Is.EqualTo(["0 -> 5", "1 -> 6"]));
    }

    [Test]
    public async Task Random_replies_are_no_difference()
    {
        var random = new SeededRandom(1);
        for (var round = 0; round < 50; round++)
            Assert.That((await CompareAsync(Create(), Create())).Verdict, Is.EqualTo(Verdict.Valid));

        KeyStore Create() => new() { Note = () => random.Next(2) };
    }

    [Test]
    public async Task A_new_log_line_is_shown_and_fails_nothing()
    {
        var report = await CompareAsync(new KeyStore(), new KeyStore { Log = ["WARN odd key=1"] });

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(report.Notes, Is.EqualTo(["Only the candidate logs: WARN odd key="]));
    }

    [TestCase(null, ExpectedResult = Verdict.Invalid)]
    [TestCase("Keys.GetNote", ExpectedResult = Verdict.Unknown)]
    public async Task<Verdict> A_lifecycle_that_breaks_off_does_not_pass(string? baseline) =>
        (await CompareAsync(new KeyStore { HangsOn = baseline }, new KeyStore { HangsOn = "Keys.GetNote" })).Verdict;

    [Test]
    public async Task Stored_responses_avoid_starting_a_base_cluster()
    {
        var (baseline, stored) = (Create(), await StoreAsync(Create()));

        var report = await CompareAsync(baseline, Create(), stored);

        Assert.That((report.Verdict, report.Equal, baseline.Clusters), Is.EqualTo((Verdict.Valid, 15, 0)));

        static KeyStore Create() => new() { Log = ["INFO ready"] };
    }

    [Test]
    public async Task Stored_answers_hide_no_changed_reply()
    {
        var report = await CompareAsync(new(), new() { FollowerRotates = true }, await StoreAsync(new()));

        Assert.That(report.Differences.Single().Cause, Is.EqualTo("admin: Keys.Rotate is accepted"));
    }

    [Test]
    public async Task Stored_answers_hide_no_missing_log_line()
    {
        string[] log = ["WARN odd"];

        var report = await CompareAsync(new() { Log = log }, new(), await StoreAsync(new() { Log = log }));

        Assert.That(report.Notes, Is.EqualTo(["Only the base logs: WARN odd"]));
    }

    [Test]
    public async Task A_stored_hang_or_exit_of_the_base_does_not_cover_one_of_the_candidate([Values] bool exits)
    {
        var report = await CompareAsync(new(), Create(), await StoreAsync(Create()));

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));

        KeyStore Create() => new() { HangsOn = "Keys.Rotate", Exit = exits ? NodeError.Of("out of range") : null };
    }

    [TestCase(false, ExpectedResult = 1)]
    [TestCase(true, ExpectedResult = 2)]
    public async Task<int> Startup_cases_can_still_run_after_the_time_limit(bool sendsStarts)
    {
        var candidate = new KeyStore();

        await CompareAsync(new(), candidate, sendsStarts: sendsStarts);

        return candidate.Clusters;
    }

    [TestCase("bad bootstrap", ExpectedResult = 3)]
    [TestCase("out of range", ExpectedResult = 6)]
    public async Task<int> An_exit_is_announced_before_it_is_shrunk_and_sooner_if_it_is_unlisted(string error)
    {
        var candidate = new KeyStore { HangsOn = "Keys.Rotate", Exit = NodeError.Of(error) };
        var clusters = new List<int>();

        var report =
            await CompareAsync(new(), candidate, sendsStarts: true, proven: _ => clusters.Add(candidate.Clusters));

        Assert.That(report.NotCompared, Has.One.EndsWith("for lack of time"));
        return clusters[0];
    }

    [Test]
    public async Task A_changed_reply_is_announced_when_it_is_proven_and_again_when_it_is_shrunk()
    {
        var (candidate, proven) = (new KeyStore { CountsRefusals = true }, new List<(int Clusters, string? Line)>());

        var report =
            await CompareAsync(new(), candidate, proven: one => proven.Add((candidate.Clusters, one.Approval)));

        Assert.That(proven.Select(one => one.Line), Has.Exactly(2).EqualTo(report.Differences.Single().Approval));
        Assert.That(proven[0].Clusters, Is.LessThan(candidate.Clusters / 2));
    }

    private static async Task<StoredAnswers> StoreAsync(KeyStore baseline)
    {
        var (path, stored) = (Path.GetTempFileName(), new StoredAnswers());
        await CompareAsync(baseline, new KeyStore(), stored);
        Assert.That(stored.TryWrite(path), Is.True);
        stored = StoredAnswers.Read(path);
        File.Delete(path);
        return stored;
    }

    private static Task<TwinReport> CompareAsync(
        KeyStore baseline, KeyStore candidate, StoredAnswers? stored = null, bool sendsStarts = false,
        Action<TwinDifference>? proven = null)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider());
        reader.Add("table", Table);
        var pair = new TwinPair(baseline, candidate, time) { Stored = stored };
        var comparison = new AdminComparison(pair, reader.Tables[0], time)
        {
            SendsStarts = sendsStarts,
            Judge = new() { Known = [new("X-1", "link") { Signature = ["node-down: out of range"] }], Proven = proven },
            Logs = (baseline.Logs, candidate.Logs),
        };
        return comparison.RunAsync(new TwinReport("base", "candidate", 1), TimeSpan.Zero, CancellationToken.None);
    }

    private sealed class KeyStore : ITwin
    {
        public bool FollowerRotates { get; init; }

        public bool CountsRefusals { get; init; }

        public bool HaltsAtSecondRotation { get; init; }

        public int ExtraKeys { get; init; }

        public string? HangsOn { get; init; }

        public NodeError? Exit { get; init; }

        public Func<int> Note { get; init; } = () => 0;

        public string[] Log { get; init; } = [];

        public LogKinds Logs { get; } = new();

        public int Clusters { get; private set; }

        public Task DiscardAsync() => Task.CompletedTask;

        public Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
        {
            var (keys, replies) = (0, new List<Reply>());
            Clusters++;
            Logs.Add(Log);
            foreach (var request in sequence.Requests.TakeWhile(_ => replies is not [.., { IsLost: true }]))
            {
                var accepts = request.Port.Node == 1 || FollowerRotates;
                keys += request.Operation == "Keys.Rotate" && (accepts || CountsRefusals) ? 1 : 0;
                JsonNode reply = request.Operation switch
                {
                    "Keys.Rotate" when !accepts => ReflectiveClient.FormatError("FailedPrecondition", "not leader"),
                    "Keys.GetCount" => keys + ExtraKeys,
                    "Keys.GetNote" => Note(),
                    _ => RequestTable.Marker,
                };
                if (HaltsAtSecondRotation && request is { Operation: "Keys.Rotate", Port.Node: 2 })
                {
                    var reason = keys > 0 ? "key material is reused" : "no sidecar";
                    var exit = NodeStops.ReadError(1, [reason], reason);
                    replies.Add(Reply.CreateLost(request, $"the node exited: {reason}") with { Exit = exit });
                    break;
                }

                replies.Add(request.Operation == HangsOn
                    ? Reply.CreateLost(request, "timeout") with { Exit = Exit }
                    : new(request, reply, reply));
            }

            return Task.FromResult(replies);
        }
    }
}
