using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

/// <summary>What a fix, an approval and a stored answer cover, and what counts as compared.</summary>
[TestFixture]
internal sealed class ComparisonRulesTests
{
    private const string Table = """
        protocol redis
        vary sets
        section sets
        first SADD ${ns} needle
        any SREM ${ns} needle
        any EXPIRE ${ns} 50000 ${XX|GT|LT|}
        last ${SMEMBERS|SCARD} ${ns}
        section read
        first ${SADD|SISMEMBER} ${ns} needle
        first SMEMBERS ${ns}
        section repeats
        first SADD ${ns} ${a|b}
        first SREM ${ns} ${a a|b}
        section info
        first INFO ${short|long}
        """;

    private static readonly DifferenceJudge Shipped = new() { Listed = KnownIssueFile.ReadShipped() };

    [TestCase(1, true, ExpectedResult = "fixes U-20")]
    [TestCase(1, false, ExpectedResult = "corrected")]
    [TestCase(3, true, ExpectedResult = "failed")]
    public async Task<string> A_wrong_answer_that_becomes_right_needs_no_approval(long count, bool isListed)
    {
        var report = await CompareAsync(CountTwice(2), CountTwice(count), isListed ? Shipped : new());

        return report.Label(report.Differences[0]);
    }

    [Test]
    public async Task A_fixed_bug_that_is_back_is_named_and_cannot_be_approved()
    {
        var report = await CompareAsync(CountTwice(1), CountTwice(2), Shipped);

        Assert.That(report.FormatHeadline(), Does.StartWith("INVALID: U-20 is back"));
        Assert.That(report.Differences.Select(report.FindRemedy), Is.All.Null);
    }

    [TestCase("ERR the bug", ExpectedResult = Verdict.Valid)]
    [TestCase("ERR no such queue", ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> A_fix_covers_only_the_refusal_that_its_file_names(string error)
    {
        var file = RequestFile.Parse("""INFO own => "" not {"error":"the bug"}""", "x");
        var judge = new DifferenceJudge { Listed = [new("X-1", "")], FindRequests = _ => file };
        var old = new SetStore
        {
            Answer = row => row.Operation == "INFO"
                ? new JsonObject { ["error"] = row.Arguments == "own" ? "ERR the bug" : error }
                : null,
        };

        return (await CompareAsync(old, new SetStore(), judge)).Verdict;
    }

    [TestCase("not the leader", ExpectedResult = 1)]
    [TestCase("out of memory", ExpectedResult = 2)]
    public async Task<int> One_changed_error_is_shrunk_once_and_hides_no_other(string ofInfo)
    {
        const string Old = "NOTLEADER not the leader";

        var report = await CompareAsync(Create(Old, Old), Create("not the leader", ofInfo));

        Assert.That(
            report.Differences.SelectMany(one => one.AlsoIn.Add(one.Operation)),
            Is.EquivalentTo(["EXPIRE", "INFO", "SCARD"]));
        return report.Differences.Length;

        static SetStore Create(string usual, string info) =>
            new() { Error = name => name switch { "EXPIRE" or "SCARD" => usual, "INFO" => info, _ => null } };
    }

    [TestCase("SREM", ExpectedResult = "X-1")]
    [TestCase("PING", ExpectedResult = null)]
    public async Task<string?> A_bug_without_a_signature_is_known_by_its_request_file(string write)
    {
        var file = RequestFile.Parse($"SADD k a\n{write} k a\nSCARD k => 0\nSMEMBERS k => []", "x");
        var judge = new DifferenceJudge { Listed = [new("X-1", "")], FindRequests = _ => file };

        return (await CompareAsync(new SetStore { KeepsMembers = true }, new SetStore(), judge)).Differences[0].Fixes;
    }

    [Test]
    public async Task Neither_a_fix_nor_its_approval_covers_a_new_bug_in_that_command([Values] bool isListed)
    {
        var broken = new SetStore { Answer = row => RedisWords.List(row) is ["SREM", _, "b"] ? 7L : null };
        var approved = Approve(await CompareAsync(CountTwice(2), new SetStore()));

        var report = approved.ApplyTo(await CompareAsync(CountTwice(2), broken, isListed ? Shipped : new()));

        Assert.That(report.Differences.Where(report.Fails).Select(one => one.Candidate), Is.EqualTo(["7"]));
    }

    [TestCase("whole", ExpectedResult = Verdict.Valid)]
    [TestCase("cut", ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> An_approval_covers_only_the_fields_that_it_shows(string body)
    {
        var approved = Approve(await CompareAsync(Create(0, "whole"), Create(1, "whole")));

        return approved.ApplyTo(await CompareAsync(Create(0, "whole"), Create(1, body))).Verdict;

        static SetStore Create(int added, string body) => new()
        {
            Answer = row => row.Operation == "INFO"
                ? new JsonObject { ["added"] = added, ["body"] = row.Arguments == "long" ? body : "" }
                : null,
        };
    }

    [TestCase("node-down: another bug", ExpectedResult = Verdict.Unknown)]
    [TestCase("node-down: out of range", ExpectedResult = Verdict.Valid)]
    public async Task<Verdict> An_unlisted_exit_of_the_candidate_that_never_repeats_is_unknown(string listed)
    {
        var judge = new DifferenceJudge { Known = [new("X-1", "link") { Signature = [listed] }] };
        var candidate = new SetStore { CrashesAt = 1, Exit = NodeError.Of("out of range") };

        return (await CompareAsync(new SetStore(), candidate, judge, derives: true)).Verdict;
    }

    [TestCase("BUSY server overloaded")]
    [TestCase("not sent: the node is down")]
    public async Task A_request_that_reached_no_handler_is_not_counted_as_equal(string error)
    {
        var (usual, report) = (await CompareWithAsync("ERR"), await CompareWithAsync(error));

        Assert.That((report.Equal, report.NotCompared.Length), Is.EqualTo((usual.Equal - 2, 2)));

        static Task<TwinReport> CompareWithAsync(string error) => CompareAsync(Create(error), Create(error));

        static SetStore Create(string error) => new() { Error = name => name == "INFO" ? error : null };
    }

    [Test]
    public async Task Only_rows_that_the_base_accepted_are_varied()
    {
        var candidate = Create();

        await CompareAsync(Create(), candidate, derives: true);

        var varied = candidate.Received.Where(row => row.Arguments.Contains("2147483647", StringComparison.Ordinal));
        Assert.That(varied.Select(row => RedisWords.List(row).Count), Is.Not.Empty.And.All.EqualTo(3));

        static SetStore Create() => new()
        {
            Answer = row => RedisWords.List(row) is ["EXPIRE", _, _, _] ? new JsonObject { ["error"] = "ERR" } : null,
        };
    }

    [TestCase(false, "PONG", ExpectedResult = Verdict.Valid)]
    [TestCase(true, "PONG", ExpectedResult = Verdict.Valid)]
    [TestCase(false, "changed", ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> Stored_responses_reduce_base_requests_and_hide_no_change(bool isDamaged, string type)
    {
        var (path, first, second) = (Path.GetTempFileName(), new SetStore(), new SetStore());
        var stored = StoredAnswers.Read(path);
        await CompareAsync(first, new SetStore(), derives: true, stored: stored);
        Assert.That(stored.TryWrite(path), Is.True);
        var bytes = await File.ReadAllBytesAsync(path);
        if (isDamaged)
            await File.WriteAllBytesAsync(path, [.. bytes[..^3].Select((one, at) => at % 160 == 9 ? default : one)]);
        stored = StoredAnswers.Read(path);
        File.Delete(path);
        var candidate = new SetStore { Answer = row => RedisWords.List(row) is ["EXPIRE", _, "-1", ..] ? type : null };

        var report = await CompareAsync(second, candidate, derives: true, stored: stored);

        if (report.Differences.IsEmpty)
            Assert.That(second.Received, Has.Count.LessThan(first.Received.Count / 2));
        return report.Verdict;
    }

    [TestCase(0, ExpectedResult = Verdict.Valid)]
    [TestCase(100, ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> The_minimum_of_derived_sequences_is_sent_after_the_time(int minimum)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider());
        reader.Add("table", Table);
        var candidate = new SetStore { Answer = row => RedisWords.List(row) is ["EXPIRE", _, "-1", ..] ? "x" : null };
        var comparison = new TwinComparison(new(new SetStore(), candidate, time), reader.Tables, time)
        {
            Derives = true,
            MinDerived = minimum,
        };

        return (await comparison.RunAsync(new("base", "candidate", 1), TimeSpan.Zero, default)).Verdict;
    }

    [TestCase("-1", true, ExpectedResult = Verdict.Valid)]
    [TestCase("-1", false, ExpectedResult = Verdict.Invalid)]
    [TestCase("", true, ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> A_pull_requests_minimum_is_every_row_as_written(string wrongFor, bool endsAtMinimum)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider());
        reader.Add("table", Table);
        var candidate = new SetStore
        {
            Answer = row =>
                RedisWords.List(row) is ["EXPIRE", _, var seconds, ..] && (wrongFor is "" || seconds == wrongFor)
                    ? "x"
                    : null,
        };
        var comparison = new TwinComparison(new(new SetStore(), candidate, time), reader.Tables, time)
        {
            Derives = true,
            EndsWhenSent = true,
            EndsAtMinimum = endsAtMinimum,
        };

        return (await comparison.RunAsync(new("base", "candidate", 1), TimeSpan.FromHours(1), default)).Verdict;
    }

    [Test]
    public async Task Beside_other_work_requests_beyond_the_minimum_wait_for_idle_time()
    {
        var (reader, time, waits) = (new TableReader(), new FakeTimeProvider(), 0);
        reader.Add("table", Table);
        var comparison = new TwinComparison(new(new SetStore(), new SetStore(), time), reader.Tables, time)
        {
            Derives = true,
            EndsAtMinimum = true,
            IsBesideWork = () => waits < 2,
            AwaitIdleTimeAsync = _ => Task.FromResult(++waits),
        };

        var report = await comparison.RunAsync(new("base", "candidate", 1), TimeSpan.FromHours(1), default);

        Assert.That((waits, report.Verdict), Is.EqualTo((2, Verdict.Valid)));
    }

    [TestCase("error 409", ExpectedResult = 0)]
    [TestCase("error 500", ExpectedResult = 1)]
    public async Task<int> A_race_differs_only_by_an_outcome_that_the_base_never_has(string loser)
    {
        var random = new SeededRandom(1);

        return (await CompareAsync(Create("error 409"), Create(loser), derives: true)).Differences.Length;

        SetStore Create(string outcome) => new()
        {
            Answer = row => row is { RacesItself: true, Operation: "EXPIRE" } && random.NextBoolean() ? outcome : null,
        };
    }

    [TestCase("\"a || b ${x}\"")]
    [TestCase("""{"error":"ERR no"}""")]
    [TestCase("""{"status":""}""")]
    public async Task The_written_file_fails_on_the_candidate_and_passes_on_the_base(string reply)
    {
        var candidate = new SetStore { Answer = row => row.Operation == "INFO" ? JsonNode.Parse(reply) : null };
        var report = await CompareAsync(new SetStore(), candidate);

        var row = RequestFile.Parse(report.Differences[0].Reproduction!, "file").Rows.Single();

        Assert.That(row.Check(JsonNode.Parse(reply), "x"), Is.EqualTo(Verdict.Invalid));
        Assert.That(row.Check("", "x"), Is.EqualTo(Verdict.Valid));
    }

    [TestCase("""{"Body":"needle-1234"}""", ExpectedResult = null)]
    [TestCase("""{"Body":"needle-12","Size":11}""", ExpectedResult = ApprovalLine.RejectedOption)]
    [TestCase("""{"Size":11}""", ExpectedResult = ApprovalLine.RejectedOption)]
    [TestCase("""{"error":"ERR corrupt"}""", ExpectedResult = "a fix")]
    public async Task<string?> A_value_that_no_model_knows_is_not_lost_by_a_plain_approval(string reply)
    {
        var report = await CompareAsync(Create("""{"Body":"needle-1234","Size":11}"""), Create(reply));

        var plain = new ApprovedChanges("file", new ApprovedChanges("file", "").Update(report, addsLooser: false));
        var needed = report.FindBroken() is null ? report.ListApprovals().Single().Option : "a fix";
        Verdict[] verdicts = [plain.ApplyTo(report).Verdict, (report with { AllowsChanges = true }).Verdict];
        Assert.That(verdicts, Is.All.EqualTo(needed is null ? Verdict.Valid : Verdict.Invalid));
        return needed;

        static SetStore Create(string json) =>
            new() { Answer = row => row.Operation == "INFO" ? JsonNode.Parse(json) : null };
    }

    [Test]
    public async Task A_reply_that_the_model_rejects_needs_an_option_of_its_own()
    {
        var report = await CompareAsync(CountTwice(1), CountTwice(3));

        Assert.That(report.ListApprovals().Select(line => line.Option), Is.EqualTo([ApprovalLine.RejectedOption]));
        Assert.That(new ApprovedChanges("file", "").Update(report, addsLooser: false), Is.Empty);
    }

    private static SetStore CountTwice(long count) => new() { RepeatCounts = count };

    private static ApprovedChanges Approve(TwinReport report) =>
        new("file", string.Join('\n', report.Differences.Select(one => one.Approval)));

    private static Task<TwinReport> CompareAsync(
        SetStore baseline, SetStore candidate, DifferenceJudge? judge = null, bool derives = false,
        StoredAnswers? stored = null)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider());
        reader.Add("table", Table);
        var pair = new TwinPair(baseline, candidate, time) { Stored = stored };
        var comparison = new TwinComparison(pair, reader.Tables, time)
        {
            Judge = judge ?? new(),
            Derives = derives,
            EndsWhenSent = true,
        };
        return comparison.RunAsync(new("base", "candidate", 1), TimeSpan.FromSeconds(derives ? 1 : 0), default);
    }
}
