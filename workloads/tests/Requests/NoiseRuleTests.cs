using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Derived;
using Elastickv.Jepsen.Workloads.Tests.Redis;
using Elastickv.Jepsen.Workloads.Twins;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Workloads.Tests.Requests;

[TestFixture]
internal sealed class NoiseRuleTests
{
    private static readonly List<RequestTable> Shipped = TableReader.ReadShipped().Tables;

    [TestCase("redis", "TTL", "299", "5", "-1")]
    [TestCase("redis", "PTTL", "299000", "5", "400000")]
    [TestCase("redis", "XRANGE", "['1798765432100-0']", "['1798765432999-1']", "['2-1']")]
    [TestCase("admin", "", "{'term':2,'last_contact_unix_ms':1,'build_sha':'a'}", "{'term':3}", "{}")]
    [TestCase("admin", "", "{'wrapped_deks_by_id':{'1':'a'}}", "{'wrapped_deks_by_id':{'1':'b'}}",
        "{'wrapped_deks_by_id':{'2':'a'}}")]
    [TestCase("admin", "", "{'error':'got 2 want 9'}", "{'error':'got 2 want 11'}", "{'error':'got 2'}")]
    [TestCase("admin", "", "{'error':'collision for dek_id=1 n=1'}", "{'error':'collision for dek_id=2 n=1'}",
        "{'error':'collision for dek_id=1 n=2'}")]
    [TestCase("admin", "", "{'leader_address':'localhost'}", "{'leader_address':'127.0.0.1:9'}", "{}")]
    [TestCase("redis", "INFO", "'# A\\r\\nup:1'", "'# A\\r\\nup:2'", "'up:1'")]
    [TestCase("s3", "", "{'UploadId':'a'}", "{'UploadId':'b'}", "{}")]
    [TestCase("s3", "", "[{'UploadId':'a'},{'UploadId':'b'}]", "[{'UploadId':'d'},{'UploadId':'c'}]",
        "[{'UploadId':'a'},{'UploadId':'a'}]")]
    [TestCase("sqs", "", "[{'MessageId':'a'},{'Messages':[{'MessageId':'a'},{'MessageId':'b'}]}]",
        "[{'MessageId':'d'},{'Messages':[{'MessageId':'c'},{'MessageId':'d'}]}]",
        "[{'MessageId':'a'},{'Messages':[{'MessageId':'0'},{'MessageId':'0'}]}]")]
    public void A_rule_hides_noise_but_not_a_change(
        string protocol, string operation, string reply, string noisy, string changed)
    {
        Assert.That(Accept(reply), Is.EqualTo(Accept(noisy)).And.Not.EqualTo(Accept(changed)));

        string Accept(string json) =>
            Create(protocol).Accept(new(operation, ""), ReplyJson.Parse(json.Replace('\'', '"'))).Text;
    }

    [TestCase("b", ExpectedResult = true)]
    [TestCase("c", ExpectedResult = false)]
    [TestCase("unsent", ExpectedResult = false)]
    public bool Only_the_equal_messages_of_a_batch_are_interchangeable(string id)
    {
        var filter = Create("sqs");
        filter.Accept(new("SendMessageBatch", ""), ReplyJson.Parse("""
            {"body":{"Successful":[{"MessageId":"a","MD5OfMessageBody":"1"},{"MessageId":"b","MD5OfMessageBody":"1"},
              {"MessageId":"c","MD5OfMessageBody":"2"}]}}
            """));

        return Receive("a").Matches(Receive(id));

        Reply Receive(string one) => filter.Accept(new("ReceiveMessage", ""), new JsonObject { ["MessageId"] = one });
    }

    [Test]
    public void The_second_leader_holds_every_row_of_its_keys()
    {
        var keys = InternalNames.Beginnings.Append(Placeholders.ShownNamespace);

        Assert.That(keys.Select(FindGroup), Is.All.EqualTo('2'));
        Assert.That((FindGroup("!sqs|"), FindGroup("!dist|")), Is.EqualTo(('1', '1')));

        static char FindGroup(string key) =>
            Route.OwnKeys.Ranges!.Split(',').Last(range => string.CompareOrdinal(range.Split(':')[0], key) <= 0)[^1];
    }

    [TestCase("1", ExpectedResult = "[1,2]")]
    [TestCase("NaN", ExpectedResult = "\"any Array\"")]
    public string A_sorted_set_has_no_order_after_a_NaN(string score)
    {
        var filter = Create("redis");
        filter.Accept(new("ZINCRBY", ""), score);

        return filter.Accept(new("ZRANGE", ""), ReplyJson.Parse("[1,2]")).Text;
    }

    [Test]
    public void Log_lines_differ_by_their_words_and_not_by_values_or_timing()
    {
        var (baseline, candidate) = (new LogKinds(), new LogKinds());
        baseline.Add(["2027/01/01 01:46:47 Found 0 WALs", "2027/01/01 01:46:48 INFO fsm compacted group_id=1"]);
        candidate.Add(
        [
            "2027/01/01 01:50:00 Found 2 WALs",
            "2027/01/01 01:50:00 INFO fsm compacted group_id=2",
            "raft2027/01/01 01:50:00 INFO: 8b37b07b558d4c0 became candidate at term 2",
            "2027/01/01 01:50:00 WARN etcd raft outbound dispatch failed to=2",
            "2027/01/01 01:50:00 WARN fsm compacted group_id=2",
        ]);

        Assert.That(candidate.Except(baseline, minClusters: 1), Is.EqualTo(["WARN fsm compacted group_id="]));
        Assert.That(candidate.Except(baseline, minClusters: 2), Is.Empty);
    }

    [TestCase("Retry-After", ExpectedResult = false)]
    [TestCase("Location", ExpectedResult = false)]
    [TestCase("ETag", ExpectedResult = true)]
    public bool Headers_with_delays_or_upload_ids_are_not_compared(string header)
    {
        using var response = new HttpResponseMessage(HttpStatusCode.TemporaryRedirect);
        response.Headers.TryAddWithoutValidation(header, "12345");

        return $"{ReplyJson.From(response, [], isObject: false)}".Contains("12345", StringComparison.Ordinal);
    }

    [Test]
    public async Task A_follower_catches_up_between_a_write_and_EXISTS()
    {
        using var server = new ScriptedServer();
        var events = new ConcurrentQueue<string>();
        var sequence = new RequestSequence(Find("redis"), [new("DEL", "k"), new("EXISTS", "k")]);
        await using var sender = new RequestSender(_ => server.Address, new FakeTimeProvider())
        {
            CatchUp = stop => Task.Run(() => events.Enqueue("catch up"), stop),
        };
        var sending = sender.SendAsync(sequence, "tw0000001", CancellationToken.None);

        using var connection = await server.AcceptAsync();
        foreach (var name in sequence.Requests.Select(request => request.Operation))
        {
            await ScriptedServer.ExpectAsync(connection, $"*2\r\n${name.Length}\r\n{name}\r\n$1\r\nk\r\n");
            events.Enqueue(name);
            await ScriptedServer.SendAsync(connection, ":0\r\n");
        }

        await sending;
        Assert.That(events, Is.EqualTo(["DEL", "catch up", "EXISTS"]));
    }

    [Test]
    public void No_XREAD_of_existing_entries_has_or_derives_a_short_BLOCK()
    {
        var blocks =
            from section in Find("redis").Sections
            from words in section.Value.Rows.Select(RedisWords.List)
            where words is ["XREAD", "BLOCK", not "x", .., not "$"]
            select (words[2], Find("redis").Has("vary", section.Key));

        Assert.That(blocks.Distinct(), Is.EqualTo([("1000", false)]));
    }

    [Test]
    public void No_variant_changes_how_many_messages_are_received() => Assert.That(
        new ArgumentVariants(Find("sqs")).List(new("ReceiveMessage", """{"MaxNumberOfMessages":10,"a":1}"""))
            .Select(variant => variant.Arguments),
        Is.Not.Empty.And.All.Contains("\"MaxNumberOfMessages\":10"));

    [Test]
    public void The_messages_of_a_large_batch_are_never_received()
    {
        var later = Find("sqs").Sections.Values.SelectMany(section =>
            section.Rows.SkipWhile(row => !row.Arguments.Contains("${ten}", StringComparison.Ordinal)));

        Assert.That(later.Select(row => row.Operation), Has.Member("SendMessageBatch").And.No.Member("ReceiveMessage"));
    }

    [TestCase("{'Attributes':{'a':'x','b':'y'}}", "InvalidAttributeValue", ExpectedResult = true)]
    [TestCase("{'MessageAttributes':{'a':{},'b':{}}}", "InvalidAttributeName", ExpectedResult = true)]
    [TestCase("{'Attributes':{'a':'x'}}", "InvalidAttributeValue", ExpectedResult = false)]
    [TestCase("{'Attributes':{'a':'x','b':'y'}}", "QueueNameExists", ExpectedResult = false)]
    public bool Only_the_status_counts_if_any_of_several_attributes_may_be_reported(string arguments, string code)
    {
        Assert.That(Refuse(400, "a").Matches(Refuse(500, "a")), Is.False);
        return Refuse(400, "a").Matches(Refuse(400, "b"));

        Reply Refuse(int status, string name) => Create("sqs").Accept(
            new("CreateQueue", arguments.Replace('\'', '"')),
            ReplyJson.Parse($$$"""{"status":{{{status}}},"error":{"__type":"{{{code}}}","message":"{{{name}}}"}}"""));
    }

    /// <summary>Each word is what one receive returns, and a dash is nothing.</summary>
    [TestCase(10, "abc -", ExpectedResult = "abc after 10 7")]
    [TestCase(10, "- a bc -", ExpectedResult = "abc after 10 10 9 7")]
    [TestCase(2, "a b c", ExpectedResult = "ab after 2 1")]
    [TestCase(10, "- - a", ExpectedResult = " after 10 10")]
    public async Task<string> A_receive_from_partitions_is_repeated_until_it_is_complete(int limit, string pieces)
    {
        var asked = new List<int>();
        var reply = await QueueNoise.DrainAsync(new("ReceiveMessage", $$"""{"MaxNumberOfMessages":{{limit}}}"""), one =>
        {
            var messages = pieces.Split(' ')[asked.Count].Trim('-').Select(letter => (JsonNode)$"{letter}");
            asked.Add((int)one.ParseJson()["MaxNumberOfMessages"]!);
            var body = new JsonObject { ["Messages"] = new JsonArray([.. messages]) };
            return Task.FromResult(new JsonObject { ["body"] = body });
        });

        return $"{string.Concat(reply["body"]!["Messages"]!.AsArray())} after {string.Join(' ', asked)}";
    }

    private static RequestTable Find(string protocol) => Shipped.Single(table => table.Protocol == protocol);

    private static ReplyFilter Create(string protocol) => new(Find(protocol), "tw0000001", "127.0.0.1:9");
}
