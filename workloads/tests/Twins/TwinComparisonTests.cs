using System.Text.Json.Nodes;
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
        Assert.That(report.Differences.Single().Cause, Is.EqualTo("redis: SREM leaves other contents"));
        Assert.That(
            report.Differences[0].Requests,
            Is.EqualTo(["SADD tw0000000 a", "SREM tw0000000 a", "SISMEMBER tw0000000 a"]));
    }

    [Test]
    public async Task A_fix_is_reported_and_fails_only_if_no_change_is_allowed()
    {
        var report = await CompareAsync(new SetStore { KeepsMembers = true }, new SetStore());

        Assert.That((report.Verdict, report.Differences.Length), Is.EqualTo((Verdict.Valid, 1)));
        Assert.That((report with { AllowsChanges = false }).Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [Test]
    public async Task Two_mechanisms_are_two_causes()
    {
        var report = await CompareAsync(new SetStore(), new SetStore { KeepsMembers = true, Info = _ => "new" });

        Assert.That(
            report.Differences.Select(one => one.Cause),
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
    public bool Odd_replies_raise_a_doubt_only_if_they_are_one_sided(int ofBaseline)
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
    public async Task Only_a_crash_of_the_candidate_alone_fails(string? baseline, string? candidate, Verdict expected)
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

    private static Task<TwinReport> CompareAsync(SetStore baseline, SetStore candidate, params string[] avoided)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider());
        reader.Add("table", Table);
        var comparison = new TwinComparison(new TwinPair(baseline, candidate, time), reader.Tables, time)
        {
            Avoided = avoided.ToLookup(name => name, _ => "X-1"),
        };
        var report = new TwinReport("base", "candidate", 1) { AllowsChanges = true };
        return comparison.RunAsync(report, TimeSpan.Zero, CancellationToken.None);
    }

    private sealed class SetStore : ITwin
    {
        private int _cluster;

        public bool KeepsMembers { get; init; }

        public string? CrashesOn { get; init; }

        public Func<int, string> Info { get; init; } = _ => "";

        public Task DiscardAsync() => Task.FromResult(++_cluster);

        public Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
        {
            var (members, replies) = (new SortedSet<string>(StringComparer.Ordinal), new List<Reply>());
            foreach (var request in sequence.Requests.Select(row => Placeholders.Fill(row, space, (_, _) => null)))
            {
                if (request.Operation == CrashesOn)
                    return Task.FromResult<List<Reply>>([.. replies, Reply.Lose(request, "the node exited")]);
                var member = RedisWords.List(request)[^1];
                JsonNode reply = request.Operation switch
                {
                    "SADD" => members.Add(member) ? 1L : 0L,
                    "SREM" when !KeepsMembers => members.Remove(member) ? 1L : 0L,
                    "SREM" or "SISMEMBER" => members.Contains(member) ? 1L : 0L,
                    "SCARD" => (long)members.Count,
                    "SMEMBERS" => new JsonArray([.. members.Select(one => JsonValue.Create(one))]),
                    "INFO" => Info(_cluster),
                    _ => "PONG",
                };
                replies.Add(new Reply(request, reply, reply));
            }

            return Task.FromResult(replies);
        }
    }
}
