using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

[TestFixture]
internal sealed class TwinComparisonTests
{
    private const string Table = """
        protocol redis
        section sets
        first SADD ${ns} needle
        first SMEMBERS ${ns}
        first ${SADD|SISMEMBER|SREM|SISMEMBER} ${ns} a
        any ${SADD|SISMEMBER|PING} ${ns} ${b|c}
        last ${SMEMBERS|SCARD} ${ns}
        section others
        first SADD ${ns} x
        first ${SCARD|INFO} ${ns}
        """;

    [Test]
    public async Task Equal_builds_pass_with_every_reply_counted()
    {
        var report = await CompareAsync(new SetStore(), new SetStore());

        Assert.That((report.Verdict, report.Equal), Is.EqualTo((Verdict.Valid, 17)));
    }

    [Test]
    public async Task A_lost_removal_is_one_cause_of_three_requests_and_the_model_fails_it()
    {
        var report = await CompareAsync(new SetStore(), new SetStore { KeepsMembers = true });

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(
            report.Differences.Single(one => one.Like is null).Cause, Is.EqualTo("redis: SREM leaves other contents"));
        Assert.That(
            report.Differences[0].Requests,
            Is.EqualTo(["SADD tw0000000 a", "SREM tw0000000 a", "SISMEMBER tw0000000 a"]));
    }

    [Test]
    public async Task A_wrong_core_answer_is_announced_before_other_work_which_takes_none_of_the_time()
    {
        var (reader, time, events) = (new TableReader(), new FakeTimeProvider(), new List<string>());
        reader.Add("table", $"{Table}\nsection more/late\nfirst SCARD ${{ns}}", isShipped: true);
        var pair = new TwinPair(new SetStore(), new SetStore { KeepsMembers = true }, time);
        var comparison = new TwinComparison(pair, reader.Tables, time)
        {
            Judge = new() { Fails = _ => true, Proven = _ => events.Add("proven") },
        };

        var finish = await comparison.BeginAsync(new("base", "candidate", 1), TimeSpan.Zero, CancellationToken.None);
        events.Add("other work");
        time.Advance(TimeSpan.FromHours(1));
        var report = await finish();

        Assert.That(events, Is.EqualTo(["proven", "other work"]));
        Assert.That(report.Doubts, Has.None.Contains("not every row"));
    }

    [Test]
    public async Task A_corrected_answer_is_reported_and_needs_no_approval()
    {
        var report = await CompareAsync(new SetStore { KeepsMembers = true }, new SetStore());

        Assert.That((report.Verdict, report.Differences.Length), Is.EqualTo((Verdict.Valid, 1)));
        Assert.That((report with { AllowsChanges = false }).Verdict, Is.EqualTo(Verdict.Valid));
    }

    [Test]
    public async Task Two_unrelated_differences_are_two_causes()
    {
        var report = await CompareAsync(new SetStore(), new SetStore { KeepsMembers = true, Info = _ => "new" });

        Assert.That(
            report.Differences.Where(one => one.Like is null).Select(one => one.Cause),
            Is.EqualTo(["redis: SREM leaves other contents", "redis: INFO answers differently"]));
    }

    [Test]
    public async Task A_reply_that_is_random_on_both_sides_is_no_difference()
    {
        var random = new SeededRandom(1);
        for (var round = 0; round < 100; round++)
        {
            var report = await CompareAsync(Create(), Create());

            Assert.That((report.Verdict, report.Differences.Length), Is.EqualTo((Verdict.Valid, 0)));
        }

        SetStore Create() => new() { Info = _ => $"{random.Next(2)}" };
    }

    [Test]
    public async Task A_reply_that_differs_between_clusters_of_one_build_is_left_out()
    {
        var report = await CompareAsync(new SetStore { Info = id => $"a{id}" }, new SetStore { Info = id => $"b{id}" });

        Assert.That((report.Verdict, report.Differences.Length), Is.EqualTo((Verdict.Valid, 0)));
        Assert.That(report.NotCompared, Has.One.Contains("INFO"));
    }

    [Test]
    public async Task A_difference_that_new_clusters_lack_is_undecided()
    {
        var report = await CompareAsync(new SetStore(), new SetStore { Info = id => id == 0 ? "worn" : "" });

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [TestCase(1, ExpectedResult = false)]
    [TestCase(0, ExpectedResult = true)]
    public bool Erratic_replies_are_inconclusive_only_if_the_candidate_alone_has_them(int ofBaseline)
    {
        var (table, request) = (new RequestTable(RequestTable.Redis), new Request("INFO", ""));
        var trial = new Trial(new(table, [request]), [new(request, "a", "a")], [new(request, "b", "b")]);
        var ledger = new TwinLedger([table]);
        for (var round = 0; round < 20; round++)
        {
            var result = round % 2 < ofBaseline ? ReplayResult.BaselineVaries : ReplayResult.NotRepeated;
            ledger.Dismiss(new Suspect(trial, 0), result);
        }

        return ledger.IsCandidateErratic;
    }

    [TestCase(null, "INFO", Verdict.Invalid)]
    [TestCase("INFO", "INFO", Verdict.Valid)]
    [TestCase("INFO", null, Verdict.Valid)]
    [TestCase("SADD", "SADD", Verdict.Unknown)]
    public async Task Only_a_hang_of_the_candidate_alone_fails(string? baseline, string? candidate, Verdict expected)
    {
        var report = await CompareAsync(new SetStore { CrashesOn = baseline }, new SetStore { CrashesOn = candidate });

        Assert.That(report.Verdict, Is.EqualTo(expected));
    }

    [Test]
    public async Task Equal_replies_without_any_data_do_not_pass()
    {
        var report = await CompareAsync(new SetStore(), new SetStore(), avoided: "SADD");

        Assert.That((report.Verdict, report.Equal), Is.EqualTo((Verdict.Unknown, 12)));
    }

    [TestCase("INFO", "node-down: another bug", Verdict.Invalid)]
    [TestCase("INFO", "node-down: out of range", Verdict.Valid)]
    [TestCase(null, "node-down: out of range", Verdict.Invalid)]
    public async Task An_exit_passes_only_if_it_is_listed_and_shared(string? baseline, string listed, Verdict expected)
    {
        var exit = NodeError.Of("out of range");
        var judge = new DifferenceJudge { Known = [new("X-1", "link") { Signature = [listed] }] };

        var report = await CompareAsync(
            new SetStore { CrashesOn = baseline, Exit = exit },
            new SetStore { CrashesOn = "INFO", Exit = exit },
            judge);

        Assert.That(report.Verdict, Is.EqualTo(expected));
        Assert.That(report.Differences.SelectMany(one => one.Requests), Is.All.EqualTo("INFO tw0000000"));
        Assert.That(
            (report with { AllowsSharedExits = true }).Verdict == Verdict.Invalid, Is.EqualTo(baseline is null));
    }

    [TestCase("new", ExpectedResult = Verdict.Valid)]
    [TestCase("newer", ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> The_printed_line_approves_that_change_and_no_other(string later)
    {
        var first = await CompareAsync(new SetStore(), new SetStore { Info = _ => "new" });
        var printed = (first with { AllowsChanges = false }).ListDetails().SkipLast(2).Last();
        var second = await CompareAsync(new SetStore(), new SetStore { Info = _ => later });

        Assert.That(first.FormatHeadline(), Does.StartWith("CHANGED"));
        return new ApprovedChanges("file", $"# why\n{printed}").ApplyTo(second with { AllowsChanges = false }).Verdict;
    }

    [TestCase(null, false, ExpectedResult = false)]
    [TestCase("", true, ExpectedResult = false)]
    [TestCase("new", true, ExpectedResult = true)]
    public async Task<bool> A_line_expires_only_when_its_example_is_sent_to_a_base_that_has_the_change(
        string? info, bool isSent)
    {
        var (reader, changed) = (new TableReader(), new SetStore { Info = _ => "new" });
        reader.Add("table", Table, isShipped: true);
        var report = await CompareAsync(new SetStore(), changed);
        var line = report.Differences.Single().Line!;
        var examples = new ApprovedExamples([line]);
        var baseline = info is null or "" ? new SetStore() : new SetStore { Info = _ => info };

        if (isSent)
            await examples.SendAsync(new(baseline, changed, new FakeTimeProvider()), reader.Tables, default);

        Assert.That(examples.Shown.Any(), Is.EqualTo(info is ""));
        return ApprovedChanges.HasExpired(line, examples.AddTo(report with { Differences = [] }));
    }

    [TestCase("", ExpectedResult = Verdict.Invalid)]
    [TestCase("new", ExpectedResult = Verdict.Valid)]
    [TestCase("neither", ExpectedResult = Verdict.Valid)]
    public async Task<Verdict> A_change_fails_if_real_Redis_agrees_with_the_base(string answer)
    {
        var redis = new SetStore { Info = _ => answer };
        var judge = new DifferenceJudge { AskRedis = (sequence, stop) => redis.SendAsync(sequence, "k", stop) };

        return (await CompareAsync(new SetStore(), new SetStore { Info = _ => "new" }, judge)).Verdict;
    }

    [TestCase("", "INFO", 500, ExpectedResult = Verdict.Invalid)]
    [TestCase("INFO", "INFO", 500, ExpectedResult = Verdict.Unknown)]
    [TestCase("INFO", "INFO", 501, ExpectedResult = Verdict.Valid)]
    [TestCase("INFO PING SREM SCARD", "INFO PING SREM SCARD", 400, ExpectedResult = Verdict.Unknown)]
    public async Task<Verdict> Server_errors_and_mass_refusals_count(string baseline, string candidate, int status)
    {
        return (await CompareAsync(Create(baseline), Create(candidate))).Verdict;

        SetStore Create(string failing) =>
            new() { Error = name => failing.Split(' ').Contains(name) ? "ERR" : null, Status = status };
    }

    [TestCase("")]
    [TestCase("'")]
    public async Task One_reworded_error_does_not_hide_another(string quote)
    {
        var report = await CompareAsync(
            new SetStore { Error = name => name is "INFO" or "PING" ? "ERR no" : null },
            new SetStore { Error = name => name is "INFO" or "PING" ? $"ERR no {quote}{name}S{quote}" : null });

        Assert.That(report.Differences.Select(one => one.Operation), Is.EquivalentTo(["INFO", "PING"]));
    }

    [TestCase(1, ExpectedResult = true)]
    [TestCase(90, ExpectedResult = false)]
    public bool The_model_checks_a_key_that_has_certainly_expired(int lifetime)
    {
        Request[] rows = [new("SET", $"k 5 PX {lifetime}"), new("SLEEP", "50"), new("INCR", "k")];
        var trial = new Trial(new(new RequestTable(RequestTable.Redis), [.. rows]), Answer(1), Answer(6));

        return ModelOpinion.Assess(new Suspect(trial, 2), [], []).Wrong is not null;

        List<Reply> Answer(long count) =>
            [new(rows[0], "OK", "OK"), new(rows[1], null, null), new(rows[2], count, count)];
    }

    [TestCase("redis", ExpectedResult = 0)]
    [TestCase("dynamodb", ExpectedResult = 1)]
    public async Task<int> Only_Redis_commands_are_avoided_in_any_spelling(string protocol)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider());
        reader.Add("table", $"protocol {protocol}\nsection s\nany Scan {{}}");
        var comparison = new TwinComparison(new TwinPair(new SetStore(), new SetStore(), time), reader.Tables, time)
        {
            Avoided = Enumerable.Repeat("SCAN", 1).ToLookup(name => name),
        };

        return (await comparison.RunAsync(new TwinReport("base", "candidate", 1), TimeSpan.Zero, default)).Equal;
    }

    [TestCase(null, ExpectedResult = Verdict.Valid)]
    [TestCase("SISMEMBER", ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> A_busy_reply_among_overlapping_sequences_is_no_difference(string? refused)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromSeconds(1) });
        reader.Add("table", """
            protocol redis
            vary sets
            section sets
            first SADD ${ns} needle
            any SCARD ${ns}
            last SMEMBERS ${ns}
            state asked SISMEMBER ${ns} a
            """);
        var candidate = new Crowded(new SetStore { Error = name => name == refused ? "ERR" : null });
        var comparison = new TwinComparison(new TwinPair(new SetStore(), candidate, time), reader.Tables, time)
        {
            Derives = true,
        };

        var report = await comparison.RunAsync(new("base", "candidate", 1), TimeSpan.FromMinutes(1), default);

        Assert.That(candidate.Spoiled, Is.Positive);
        Assert.That(report.NotCompared, Has.None.Contains("differed"));
        return report.Verdict;
    }

    [Test]
    public void Each_of_many_differences_is_named_and_the_file_has_them_all()
    {
        var differences = Enumerable.Range(0, 20)
            .Select(at => new TwinDifference($"cause {at}", [], "", "old", $"new {at}"));
        var report = new TwinReport("base", "candidate", 1) { Differences = [.. differences] };

        Assert.That(report.ListDetails(), Has.Exactly(8).StartsWith("FAILED cause"));
        Assert.That(report.ListDetails(), Has.One.Contains("failed: cause 19"));
        Assert.That(report.ListDetails(isWhole: true), Has.Exactly(20).StartsWith("FAILED cause"));
    }

    private static Task<TwinReport> CompareAsync(
        SetStore baseline, SetStore candidate, DifferenceJudge? judge = null, params string[] avoided)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider());
        reader.Add("table", Table, isShipped: true);
        var comparison = new TwinComparison(new TwinPair(baseline, candidate, time), reader.Tables, time)
        {
            Avoided = avoided.ToLookup(name => name, _ => "X-1"),
            Judge = judge ?? new(),
        };
        var report = new TwinReport("base", "candidate", 1) { AllowsChanges = true };
        return comparison.RunAsync(report, TimeSpan.Zero, CancellationToken.None);
    }

    /// <summary>Refuses every request that overlaps another.</summary>
    private sealed class Crowded(SetStore store) : ITwin
    {
        public int Spoiled { get; private set; }

        public Task DiscardAsync() => store.DiscardAsync();

        public Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop) =>
            store.SendAsync(sequence, space, stop);

        public Task<List<Reply>[]> SendTogetherAsync(
            IReadOnlyList<(RequestSequence Sequence, string Space)> batch, CancellationToken stop)
        {
            Spoiled += batch.Count;
            ITwin busy = new SetStore { Error = _ => "BUSY" };
            return busy.SendTogetherAsync(batch, stop);
        }
    }
}
