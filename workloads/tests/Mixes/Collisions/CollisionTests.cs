using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.RedisModel;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes.Collisions;

internal sealed class CollisionTests
{
    private const string Redis = "redis-model";

    private static readonly RaceFile Added = new("mine", """
        protocol redis
        section string
        race set ${key}  "a; é"
        section own
        race SETNX ${key} 'b => c' => GET ${key}
        """);

    [TestCase(Redis, 6_000)]
    [TestCase("dynamodb-model", 800)]
    [TestCase("sqs-model", 800)]
    [TestCase("s3-model", 800)]
    [Category("Slow")]
    public void Every_pair_overlaps_and_is_counted(string workload, int turns)
    {
        using var driver = new RoundDriver(workload);
        driver.Run(turns, Acknowledge);

        var result = driver.CountCollisions();

        Assert.That(result.Looked[PairCounts.Pairs(workload)], Is.GreaterThan(20));
        Assert.That(result.Looked[PairCounts.Met(workload)], Is.EqualTo(result.Looked[PairCounts.Pairs(workload)]));
        Assert.That(result.NotTested, Is.Empty);
    }

    [Test]
    public void A_dense_run_with_a_handful_of_pairs_is_unknown()
    {
        using var driver = new RoundDriver(Redis);
        driver.Run(60, Acknowledge);

        Assert.That(driver.CountCollisions().Findings.Single().Kind, Is.EqualTo("few-pairs"));
    }

    [Test]
    public void A_dense_run_whose_requests_never_overlap_is_unknown()
    {
        using var driver = new RoundDriver(Redis) { Overlaps = false };
        driver.Run(100, Acknowledge);

        var result = driver.CountCollisions();

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(
            result.NotTested.Select(item => item.Name), Is.EquivalentTo(new[] { "redis-model.pairs", "concurrent-writes" }));
    }

    [Test]
    [Category("Slow")]
    public void A_store_that_runs_one_request_at_a_time_is_valid()
    {
        using var driver = new RoundDriver(Redis);
        driver.Run(4_000, new Store(isSerial: true).Answer);

        Assert.That(driver.CheckModel().Findings.Select(finding => finding.Message), Is.Empty);
    }

    [Test]
    [Category("Slow")]
    public void Snapshot_races_are_detected_in_every_subject_with_two_writers()
    {
        using var driver = new RoundDriver(Redis);
        driver.Run(4_000, new Store(isSerial: false).Answer);

        Assert.That(
            driver.CheckModel().Findings.Select(finding => Round.SubjectOf(finding.Key)).Distinct(),
            Is.SupersetOf(RaceTable.Read(RedisCollisions.Table, [])
                .Select(subject => subject.Name).Except(["blocked-read"])));
    }

    [Test]
    public void Avoided_pairs_names_and_commands_are_never_sent()
    {
        var avoid = new Avoidance { Pairs = ["* + setnx", "list: DEL + *"], Names = ["prefixes"], Commands = ["LSET"] };
        using var driver = new RoundDriver(Redis, avoid);
        driver.Run(3_000, Acknowledge);

        var sent = driver.History.SelectMany(operation => operation.Value.Items!.Value, (operation, step) =>
            (Subject: Round.SubjectOf(operation.Key), Command: step[0].Text, Key: step[1].Text!)).ToList();

        Assert.That(sent.Select(one => one.Command), Has.None.EqualTo("SETNX").And.None.EqualTo("LSET"));
        Assert.That(sent.Where(one => one.Command == "DEL").Select(one => one.Subject), Has.None.EqualTo("list").And.Some.EqualTo("hash"));
        Assert.That(sent.Select(one => one.Key), Has.None.EndsWith(".1").And.None.EndsWith(".").And.Some.EndsWith(".é"));
    }

    [Test]
    public void A_client_that_may_not_write_takes_the_reads_of_other_clients()
    {
        using var driver = new RoundDriver("s3-model");
        Assert.That(driver.Rounds.TryNext(default, kind => !kind.Writes), Is.Null);

        Invocation? read = null;
        for (var turn = 0; turn < 50 && read is null; turn++)
        {
            driver.Run(1, Acknowledge);
            read = driver.Rounds.TryNext(default, kind => !kind.Writes);
        }

        Assert.That(read?.Function, Is.EqualTo(FunctionName.Read));
    }

    [TestCase("SETNX + LPUSH", null, true)]
    [TestCase("across-groups: * + *", "prefixes", true)]
    [TestCase("SETNX + LPSUH", null, false)]
    [TestCase("hash: LPOP + *", null, false)]
    [TestCase("DEL + *", "prefix", false)]
    public void An_avoidance_that_would_avoid_nothing_is_reported(string pair, string? names, bool isKnown) =>
        Assert.That(
            CollisionNames.FindUnknown(new Avoidance { Pairs = [pair], Names = names is null ? [] : [names] }) is null,
            Is.EqualTo(isKnown));

    [Test]
    public void A_short_run_sends_each_added_row()
    {
        using var driver = new RoundDriver(Redis, [Added], []);
        driver.Run(100, Acknowledge);

        Assert.That(driver.History.Select(one => one.Value[0][2].Text), Is.SupersetOf(["a; é", "b => c"]));
        Assert.That(driver.CountCollisions().NotTested.Select(item => item.Name), Has.None.StartsWith(Added.Name));
    }

    [Test]
    public void An_added_row_that_always_fails_is_unknown_although_its_command_succeeds_in_other_rows()
    {
        using var driver = new RoundDriver(Redis, [Added], []) { Fails = one => one.Value[0][2].Text == "a; é" };
        driver.Run(500, Acknowledge);

        var doubt = driver.CountCollisions().Findings.Single();

        Assert.That((doubt.Kind, doubt.Subject, doubt.IsDoubt), Is.EqualTo(("race-not-reached", "mine:3", true)));
    }

    [Test]
    public void An_added_row_that_known_issues_avoid_is_listed()
    {
        using var driver = new RoundDriver(Redis, [Added], [new Avoidance { Commands = ["SETNX"] }]);

        var avoided = driver.CountCollisions().NotTested.Where(item => item.Reason == UntestedReason.Avoided);

        Assert.That(avoided.Select(item => item.Name), Is.EqualTo(["mine:5"]));
    }

    private static OperationValue[] Acknowledge(Invocation[] requests) => Array.ConvertAll(requests, request =>
        WithReplies(request, _ => OperationValue.Of("""{"Messages":[{"ReceiptHandle":"r"}]}""")));

    private static OperationValue WithReplies(Invocation request, Func<string[], OperationValue> reply) =>
        OperationValue.Of([.. RedisProgramSender.CommandsIn(request.Value).Select(words =>
            OperationValue.Of([.. words.Select(word => OperationValue.Of(word)), reply(words)]))]);

    private sealed class Store(bool isSerial)
    {
        private readonly Dictionary<string, Keyspace> _groups = new(StringComparer.Ordinal);

        public OperationValue[] Answer(Invocation[] requests)
        {
            var group = requests[0].Key!;
            var snapshot = _groups.GetValueOrDefault(group, Keyspace.Empty);
            var keys = snapshot;
            return Array.ConvertAll(requests, request =>
            {
                keys = isSerial ? keys : snapshot;
                return WithReplies(request, words =>
                {
                    var outcome = new RedisCommand([.. words]).Execute(keys, new TimeRange(0, 0));
                    _groups[group] = keys = outcome.Keyspace;
                    return outcome.Reply.Shape == ReplyShape.Between ? outcome.Reply.Value[0] : outcome.Reply.Value;
                });
            });
        }
    }
}
