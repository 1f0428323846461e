using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.RedisModel;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;
using Elastickv.Jepsen.Workloads.SqsModel;

namespace Elastickv.Jepsen.Workloads.Tests.Reproductions;

internal sealed class RequestShrinkerTests
{
    private static readonly Finding Sought =
        new(HistoryKinds.NotLinearizable, "") { Key = "y7", Subject = "GET returns the wrong reply" };

    /// <summary>Commands that are joined by a plus overlap.</summary>
    private static readonly string[] Run =
    [
        "GET y7.a", "INCR y7.b", "INCR y70.a", "INCR y7.a + INCR y7.a", "GET y7.b", "DEL y7.b", "GET y7.a", "GET y7.b",
    ];

    [Test]
    public async Task A_wrong_response_shrinks_to_the_requests_that_cause_it() => Assert.That(
        await ShrinkAsync(() => new Counters { KeepsDeleted = true }),
        Is.EqualTo(["INCR y7.b", "DEL y7.b", "GET y7.b"]));

    [Test]
    public async Task A_race_keeps_its_requests_at_the_same_moment() => Assert.That(
        await ShrinkAsync(() => new() { Races = true }, Sought with { Subject = "INCR returns the wrong reply" }),
        Is.EqualTo(
        [
            "# client 1 of 2, at the same moment:", "INCR y7.a", "# client 2 of 2, at the same moment:", "INCR y7.a",
            "# wait for their replies",
        ]));

    [Test]
    public async Task Another_wrong_reply_is_no_reproduction() => Assert.That(
        await ShrinkAsync(() => new Counters { Races = true }, Sought with { Subject = "DEL returns the wrong reply" }),
        Is.Null);

    [Test]
    public void A_replay_waits_only_for_the_timers_that_had_ended_in_the_run()
    {
        (int Second, string Command)[] run =
        [
            (0, "EXPIRE y7.b 1000"), (1, "PEXPIRE y7.a 1500"), (2, "GET y7.a"), (60, "DEL y7.a"), (90, "GET y7.b"),
        ];
        var history = Record(run.Select(one => new[] { Invoke(one.Command.Split(' ')) }));
        history = new([.. history.Select(one => one with { Time = run[one.Index / 2].Second * 1_000_000_000L })]);
        using var codec = new CanaryCodec(1);
        var workload = RedisModelWorkload.Kind.Create(new(RedisModelWorkload.Kind, new SeededRandom(1), codec));

        Assert.That(
            ReplayText.ListRows("redis", workload, RecordedRequest.Extract(history, Sought)),
            Is.EqualTo(
            [
                "EXPIRE y${ns}.b 1000", "PEXPIRE y${ns}.a 1500", "GET y${ns}.a", "SLEEP 1550", "DEL y${ns}.a",
                "GET y${ns}.b",
            ]));
    }

    [Test]
    public async Task A_correct_node_gives_no_requests() =>
        Assert.That(await ShrinkAsync(() => new Counters()), Is.Null);

    [Test]
    public async Task A_failure_that_does_not_reproduce_on_a_second_node_is_not_reported()
    {
        var nodes = 0;

        Assert.That(await ShrinkAsync(() => new Counters { KeepsDeleted = ++nodes == 1 }), Is.Null);
    }

    [Test]
    public void SQS_commands_create_their_queue_and_hold_no_receipt_of_the_run()
    {
        var delete = ServiceSteps.Invoke(
            "request",
            "u3",
            new Request("DeleteMessage", new JsonObject { ["QueueUrl"] = "u3", ["ReceiptHandle"] = "old" }));

        var lines = Format(
            "sqs", SqsModelWorkload.Kind, RecordedRequest.Extract(Record([[delete]]), Sought with { Key = "u3" }));

        Assert.That(lines[0], Does.Contain("sqs create-queue").And.Contain("u3.fifo"));
        Assert.That(lines[1], Does.Contain("sqs delete-message").And.Contain("PASTE-ReceiptHandle-HERE"));
    }

    private static async Task<List<string>?> ShrinkAsync(Func<Counters> createNode, Finding? sought = null)
    {
        var history = Record(Run.Select(line => line.Split(" + ").Select(one => Invoke(one.Split(' '))).ToArray()));
        var recorded = RecordedRequest.Extract(history, sought ??= Sought);
        var shrinker = new RequestShrinker("redis", sought, _ => Start(createNode()), TimeProvider.System);

        // One task runs at a time, so every request of a wave has read its counter before the first one writes.
        var found = await new TaskFactory(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler)
            .StartNew(() => shrinker.RunAsync(recorded, TimeSpan.MaxValue, default))
            .Unwrap();
        return found is var (requests, _) ? Format("redis", RedisModelWorkload.Kind, requests) : null;

        static Task<Func<IClient>> Start(IClient node) => Task.FromResult<Func<IClient>>(() => node);
    }

    private static Invocation Invoke(string[] words) =>
        RedisProgram.Of(RedisHistory.Command, words[1].Split('.')[0], [words]);

    private static List<string> Format(string protocol, WorkloadKind kind, List<RecordedRequest> requests)
    {
        using var codec = new CanaryCodec(1);
        return [.. ReplayText.Format(protocol, kind.Create(new(kind, new SeededRandom(1), codec)), requests)];
    }

    private static History Record(IEnumerable<Invocation[]> waves)
    {
        var lines =
            from wave in waves
            from type in new[] { OperationType.Invoke, OperationType.Ok }
            from call in wave.Index()
            select (type, call);
        return new History([.. lines.Select((line, index) => new Operation
        {
            Index = index,
            Time = index,
            Process = line.call.Index,
            Type = line.type,
            Function = line.call.Item.Function,
            Key = line.call.Item.Key,
            Value = line.call.Item.Value,
        })]);
    }

    private sealed class Counters : IClient
    {
        private readonly ConcurrentDictionary<string, long> _values = new(StringComparer.Ordinal);

        public bool KeepsDeleted { get; init; }

        public bool Races { get; init; }

        public bool IsUsable => true;

        public async Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken)
        {
            var (command, key) = (invocation.Value[0][0], invocation.Value[0][1]);
            var exists = _values.TryGetValue(key.Text!, out var value);
            if (Races && command.Text == "INCR")
                await Task.Yield();
            var reply = command.Text switch
            {
                "INCR" => OperationValue.Of(_values[key.Text!] = value + 1),
                "DEL" => OperationValue.Of(exists && (KeepsDeleted || _values.TryRemove(key.Text!, out _)) ? 1 : 0),
                _ => exists ? OperationValue.Of(value.ToString(CultureInfo.InvariantCulture)) : OperationValue.Nil,
            };
            return new Completion(OperationType.Ok, OperationValue.Of([OperationValue.Of(command, key, reply)]));
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
