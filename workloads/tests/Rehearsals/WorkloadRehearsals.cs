using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Banks;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.ColdValues;
using Elastickv.Jepsen.Workloads.Counters;
using Elastickv.Jepsen.Workloads.Dynamo;
using Elastickv.Jepsen.Workloads.DynamoModel;
using Elastickv.Jepsen.Workloads.Expiry;
using Elastickv.Jepsen.Workloads.Hashes;
using Elastickv.Jepsen.Workloads.Lists;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Queues;
using Elastickv.Jepsen.Workloads.RawKv;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.RedisModel;
using Elastickv.Jepsen.Workloads.Registers;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.S3;
using Elastickv.Jepsen.Workloads.S3Model;
using Elastickv.Jepsen.Workloads.Scans;
using Elastickv.Jepsen.Workloads.Services;
using Elastickv.Jepsen.Workloads.Sets;
using Elastickv.Jepsen.Workloads.SortedSets;
using Elastickv.Jepsen.Workloads.Sqs;
using Elastickv.Jepsen.Workloads.SqsModel;
using Elastickv.Jepsen.Workloads.Streams;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

[Category("Slow")]
internal sealed class WorkloadRehearsals
{
    private static IEnumerable<WorkloadKind> Kinds => Rehearsal.Kinds;

    private static IEnumerable<ulong> Seeds => new ulong[] { 1, 2, 3 }.Take(Thoroughness.Of(3, quick: 1));

    /// <summary>For each workload stores that do it wrongly.</summary>
    private static readonly Mistake[] Mistakes =
    [
        new(RegistersWorkload.Kind, "a write is forgotten", "SET", (_, _) => RespReply.SimpleString("OK"u8)),
        new(RegistersWorkload.Kind, "a value is missing", "GET", (_, _) => RespReply.Nil(RespKind.Bulk)),
        new(ColdValuesWorkload.Kind, "a write is forgotten", "SET", (_, _) => RespReply.SimpleString("OK"u8)),
        new(ColdValuesWorkload.Kind, "a value is missing", "GET", (_, _) => RespReply.Nil(RespKind.Bulk)),
        new(RawKvWorkload.Kind, "a write is forgotten", "SET", (_, _) => RespReply.SimpleString("OK"u8)),
        new(RawKvWorkload.Kind, "deletions do nothing", () => new NoDeletions()),
        new(ListAppendWorkload.Kind, "an item is lost", "RPUSH", (_, _) => RespReply.Number(1)),
        new(ListAppendWorkload.Kind, "an item is appended twice", "RPUSH", Twice),
        new(ListAppendWorkload.Kind, "a transaction is not atomic", () => new HalfTransactions()),
        new(ListAppendWorkload.Kind, "an item is lost at a compaction", () => new CompactedLists()),
        new(HashesWorkload.Kind, "one field of several is not written", "HSET", (command, right) => right(command with { Arguments = command.Arguments[..4] })),
        new(HashesWorkload.Kind, "a field is missing", "HMGET", (command, _) => RespReply.Array([.. command.Arguments.Skip(2).Select(_ => RespReply.Nil(RespKind.Bulk))])),
        new(HashesWorkload.Kind, "a field is of another version", () => new OldFields()),
        new(QueuesWorkload.Kind, "an item goes in at the wrong end", "LPUSH", (command, right) => right(command with { Arguments = command.Arguments.SetItem(0, "RPUSH"u8.ToArray()) })),
        new(QueuesWorkload.Kind, "an item goes in twice", "LPUSH", Twice),
        new(QueuesWorkload.Kind, "an item is lost on its way out", "RPOP", Twice),
        new(QueuesWorkload.Kind, "an item is lost to whoever waited for it", "BLPOP", Twice),
        new(QueuesWorkload.Kind, "a member is lost to whoever waited for it", "BZPOPMIN", Twice),
        new(CountersWorkload.Kind, "an increment counts twice", "INCR", Twice),
        new(CountersWorkload.Kind, "an increment is forgotten", "INCR", Forget),
        new(SetsWorkload.Kind, "an element is lost", "SADD", (_, _) => RespReply.Number(1)),
        new(SetsWorkload.Kind, "an element stays", "SREM", (_, _) => RespReply.Number(1)),
        new(SortedSetsWorkload.Kind, "a score is not set", "ZADD", (_, _) => RespReply.Number(0)),
        new(SortedSetsWorkload.Kind, "a score counts twice", "ZINCRBY", Twice),
        new(SortedSetsWorkload.Kind, "members stand in their own order", "ZRANGE", (command, right) => ByMember(right(command))),
        new(BankWorkload.Kind, "a transfer is done twice", "EVAL", Twice),
        new(BankWorkload.Kind, "half a transfer is done", "EVAL", (command, right) => right(command with { Arguments = command.Arguments.SetItem(4, "b.nobody"u8.ToArray()) })),
        new(BankWorkload.Kind, "a transfer is forgotten", "EVAL", (_, _) => RespReply.Number(1)),
        new(StreamsWorkload.Kind, "an entry is lost", "XADD", (_, _) => RespReply.Bulk("1-0"u8)),
        new(StreamsWorkload.Kind, "an entry stands twice", "XADD", Twice),
        new(StreamsWorkload.Kind, "ids fall", "XRANGE", (command, right) => RespReply.Array([.. right(command).Items.Reverse()])),
        new(
            StreamsWorkload.Kind,
            "a blocking read repeats entries",
            "XREAD",
            (command, right) => right(command with { Arguments = command.Arguments.SetItem(5, "0-0"u8.ToArray()) })),
        new(ExpiryWorkload.Kind, "a value does not end", "SET", (command, right) => right(command with { Arguments = command.Arguments[..3] })),
        new(ExpiryWorkload.Kind, "a value ends at once", "SET", (command, right) => right(command with { Arguments = command.Arguments.SetItem(4, "1"u8.ToArray()) })),
        new(ExpiryWorkload.Kind, "values do not end after a restart", () => new RestartedWithoutEnds()),
        new(DynamoWorkload.Kind, "an update is lost", "RPUSH", (_, _) => RespReply.Number(1)),
        new(DynamoWorkload.Kind, "an update is done twice", "RPUSH", Twice),
        new(DynamoWorkload.Kind, "a transaction is not atomic", () => new HalfTransactions()),
        new(S3Workload.Kind, "an object is not written", "SET", (_, _) => RespReply.SimpleString("OK"u8)),
        new(S3Workload.Kind, "an object is missing", "GET", (_, _) => RespReply.Nil(RespKind.Bulk)),
        new(S3Workload.Kind, "parts change places", "SET", (command, right) => right(command with { Arguments = command.Arguments.SetItem(2, Turned(command.Arguments[2].Span)) })),
        new(SqsWorkload.Kind, "a message is lost", "SENDMESSAGE", (_, _) => RespReply.SimpleString("OK"u8)),
        new(SqsWorkload.Kind, "a message comes again after it was deleted", "DELETEMESSAGE", (_, _) => RespReply.SimpleString("OK"u8)),
        new(SqsWorkload.Kind, "a receipt deletes another message", "DELETEMESSAGE", DeleteAnother),
        new(SqsWorkload.Kind, "a message is given to two at once", "RECEIVEMESSAGE", GiveAgain),
        new(SqsWorkload.Kind, "a message gets into another group", "SENDMESSAGE", (command, right) => right(command with { Arguments = command.Arguments.SetItem(2, "g9"u8.ToArray()) })),
        new(ScansWorkload.Kind, "a key shows that nobody wrote", "SCAN", (command, right) => RespReply.Array([right(command).Items[0], RespReply.Array([RespReply.Bulk("k9999"u8)])])),
        new(ScansWorkload.Kind, "a key is lost", "SET", (_, _) => RespReply.SimpleString("OK"u8)),
        new(ScansWorkload.Kind, "a key at the border of a page is left out", () => new PageBorders()),
        new(RedisModelWorkload.Kind, "a deletion is forgotten", "DEL", (_, _) => RespReply.Number(1)),
        new(RedisModelWorkload.Kind, "a script runs twice", "EVAL", Twice),
        new(RedisModelWorkload.Kind, "a TTL is not set", "EXPIRE", (_, _) => RespReply.Number(1)),
        new(DynamoModelWorkload.Kind, "an update is done twice", "UPDATEITEM", Twice),
        new(DynamoModelWorkload.Kind, "a transaction is forgotten", "TRANSACTWRITEITEMS", Acknowledge),
        new(S3ModelWorkload.Kind, "a deletion is forgotten", "DELETEOBJECT", Acknowledge),
        new(S3ModelWorkload.Kind, "a copy is forgotten", "COPYOBJECT", Acknowledge),
        new(ListAppendWorkload.LongKind, "an item is lost", "RPUSH", (_, _) => RespReply.Number(1)),
        new(ListAppendWorkload.LongKind, "a transaction is not atomic", () => new HalfTransactions()),
        new(ConditionalAppendWorkload.Kind, "a transaction is forgotten", "TRANSACTWRITEITEMS", Acknowledge),
        new(ConditionalAppendWorkload.Kind, "a commit is reported as cancelled", "TRANSACTWRITEITEMS", Twice),
        new(DynamoTablesWorkload.Kind, "a batch is lost", "BATCHWRITEITEM", Acknowledge),
        new(DynamoTablesWorkload.Kind, "a scan returns nothing", "SCAN", Acknowledge),
        new(SqsWorkload.PartitionedKind, "a message is lost", "SENDMESSAGE", (_, _) => RespReply.SimpleString("OK"u8)),
        new(SqsWorkload.PartitionedKind, "a message is given to two at once", "RECEIVEMESSAGE", GiveAgain),
        new(SqsModelWorkload.Kind, "a purge is forgotten", "PURGEQUEUE", Acknowledge),
        new(SqsModelWorkload.Kind, "a batch is lost", "SENDMESSAGEBATCH", Acknowledge),
        new(SqsModelWorkload.Kind, "a deletion is forgotten", "DELETEMESSAGE", Acknowledge),
    ];

    [Test]
    public async Task A_correct_store_is_valid(
        [ValueSource(nameof(Kinds))] WorkloadKind kind, [ValueSource(nameof(Seeds))] ulong seed)
    {
        var result = await Rehearsal.RunAsync(new MemoryRedis(), seed, kind);

        Assert.That(result.Verdict.Verdict, Is.EqualTo(Verdict.Valid), string.Join('\n', result.Findings));
    }

    [Test]
    public async Task The_documented_check_command_accepts_the_recorded_history([ValueSource(nameof(Kinds))] WorkloadKind kind)
    {
        var recorded = new MemoryStream();
        var history = new HistoryWriter(recorded);
        await Rehearsal.RecordAsync(kind, 2_000, history.Append);

        var verdicts = new List<Verdict>();
        foreach (var model in DocumentedModels.Of(kind.Name))
        {
            using var input = HistoryInput.Read(new MemoryStream(recorded.ToArray()), kind.Name);
            var judge = new HistoryJudge(HistoryModelCatalogue.Find(model[0])!, SearchLimits.Default, TimeProvider.System);
            verdicts.Add((await judge.JudgeAsync(input, model.ElementAtOrDefault(2), CancellationToken.None)).Report.Result.Verdict);
        }

        Assert.That(verdicts, Is.Not.Empty.And.All.EqualTo(Verdict.Valid));
    }

    private static IEnumerable<string> Names => Mistakes.Select(mistake => $"{mistake}");

    [TestCaseSource(nameof(Names))]
    public async Task A_buggy_store_is_invalid(string name)
    {
        var mistake = Mistakes.Single(mistake => $"{mistake}" == name);

        var result = await Rehearsal.RunAsync(mistake.Server(), 7, mistake.Kind);

        Assert.That(result.Verdict.Verdict, Is.EqualTo(Verdict.Invalid), string.Join('\n', result.Findings));
    }

    /// <summary>Forgetting a deletion with a stale receipt changes nothing, so enough receipts must be valid.</summary>
    [Test]
    public async Task A_forgotten_message_deletion_is_found_with_other_seeds([Range(1ul, 3ul)] ulong seed)
    {
        var result =
            await Rehearsal.RunAsync(new WrongRedis("DELETEMESSAGE", Acknowledge), seed, SqsModelWorkload.Kind);

        Assert.That(result.Verdict.Verdict, Is.EqualTo(Verdict.Invalid));
    }

    /// <summary>A new workload must show what it can find.</summary>
    [Test]
    public void Every_workload_has_at_least_two_buggy_stores() =>
        Assert.That(Kinds.Where(kind => Mistakes.Count(mistake => mistake.Kind == kind) < 2).Select(kind => kind.Name), Is.Empty);

    [Test]
    public async Task In_a_mix_only_the_workload_that_went_wrong_is_invalid()
    {
        var server = new WrongRedis("SADD", (_, _) => RespReply.Number(1));

        var result = await Rehearsal.RunAsync(server, 7, [.. Kinds.Where(kind => kind.IsUsual)]);

        Assert.That(server.Mistakes, Is.Positive);
        Assert.That(result.Verdict.Results.Where(checker => checker.Verdict != Verdict.Valid).Select(checker => checker.Checker), Is.EqualTo(new[] { "sets" }), string.Join('\n', result.Findings));
    }

    [Test]
    public async Task Values_may_have_any_form([Values] ValueShape shape)
    {
        // Only Redis values get a form. A model-based workload needs a whole rehearsal for its many witnesses.
        var formed = Kinds.Where(kind => kind.Protocol is null);
        foreach (var kinds in formed.GroupBy(kind => kind.Stores == CanaryType.Conditional ? kind.Name : ""))
        {
            var result = await Rehearsal.RunAsync(new MemoryRedis(), 7, new ValueForm(300, shape), [.. kinds]);

            Assert.That(result.Verdict.Verdict, Is.EqualTo(Verdict.Valid), string.Join('\n', result.Findings));
        }
    }

    [Test]
    public async Task Every_value_that_is_sealed_in_the_store_is_a_canary()
    {
        var result = await Rehearsal.RunAsync(new MemoryRedis(), 7, [.. Kinds]);

        // Numbers that are counted up cannot be told from others, and members of sets stand in keys, which are never sealed.
        var without = new[] { CountersWorkload.Kind, SetsWorkload.Kind, SortedSetsWorkload.Kind };
        var types = result.Canaries.Select(canary => canary.Type).Distinct();
        Assert.Multiple(() =>
        {
            Assert.That(result.Canaries.Select(canary => canary.Key[0]).Distinct(), Is.EquivalentTo(Kinds.Except(without).Select(kind => kind.Letter)));
            Assert.That(types, Is.SupersetOf(new[] { CanaryType.Text, CanaryType.ListItem, CanaryType.HashField, CanaryType.StreamEntry }));
            Assert.That(result.Canaries.Select(canary => (canary.Key, Value: Encoding.ASCII.GetString(canary.Value.Span))).Distinct().Select(canary => canary.Value), Is.Unique);
            Assert.That(result.Canaries.Count(canary => canary.Acked), Is.GreaterThan(result.Canaries.Length * 9 / 10));
        });
    }

    [Test]
    public void The_strings_of_a_request_are_unescaped_and_an_index_key_is_listed_apart()
    {
        using var codec = new CanaryCodec(7);
        var workload = new DynamoTablesWorkload(new(DynamoTablesWorkload.Kind, new(7), codec));
        var body = JsonNode.Parse("""{"Item": {"r": {"S": "a"}, "v": {"L": [{"S": "b\"c"}]}}, "Limit": 1}""")!;
        var put = ServiceSteps.Invoke("request", "g1", new Request("PutItem", body.AsObject()));

        Assert.That(
            workload.Written(put.Key, put.Function, put.Value).Select(one => $"{one.Key} {one.Value.Text}"),
            Is.EqualTo(["g1.index-key a", "g1 b\"c"]));
    }

    private static RespReply ByMember(RespReply scores) =>
        RespReply.Array([.. scores.Items.Chunk(2).OrderBy(pair => pair[0].Text, StringComparer.Ordinal).SelectMany(pair => pair)]);

    /// <summary>The last canary first.</summary>
    private static byte[] Turned(ReadOnlySpan<byte> body) => [.. body[^CanaryCodec.TextLength..], .. body[..^CanaryCodec.TextLength]];

    private static RespReply DeleteAnother(RespCommand command, Func<RespCommand, RespReply> right)
    {
        var other = right(new RespCommand(["RECEIVEMESSAGE"u8.ToArray(), command.Arguments[1]]));
        return right(other.IsNil ? command : command with { Arguments = command.Arguments.SetItem(2, other.Bytes) });
    }

    private static RespReply GiveAgain(RespCommand command, Func<RespCommand, RespReply> right)
    {
        right(new RespCommand(["SHOWMESSAGES"u8.ToArray(), command.Arguments[1]]));
        return right(command);
    }

    /// <summary>Answers an increment as if it had been done.</summary>
    private static RespReply Forget(RespCommand command, Func<RespCommand, RespReply> right) =>
        RespReply.Number(long.Parse(right(new RespCommand(["GET"u8.ToArray(), command.Arguments[1]])).Text ?? "0", CultureInfo.InvariantCulture) + 1);

    private static RespReply Acknowledge(RespCommand command, Func<RespCommand, RespReply> right) =>
        ModelServices.Reply([]);

    private static RespReply Twice(RespCommand command, Func<RespCommand, RespReply> right)
    {
        right(command);
        return right(command);
    }
}
