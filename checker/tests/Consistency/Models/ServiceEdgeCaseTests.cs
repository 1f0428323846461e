using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Consistency.Models.ServiceCalls;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class ServiceEdgeCaseTests
{
    private const string Key = "'pk':{'S':'p'}", Address = $"'TableName':'t','Key':{{{Key}}}";
    private const string Refused = "{'Error':'ValidationException'}";

    [TestCase("{'SS':[]}")]
    [TestCase("{'NS':['1','1.0']}")]
    [TestCase("{'NULL':false}")]
    [TestCase("{'N':'1E126'}")]
    [TestCase("{'N':'1.00000000000000000000000000000000000001'}")]
    public void A_value_that_DynamoDB_refuses_must_be_refused(string value)
    {
        Assert.That(Check("dynamodb", Put(value, Refused), Get("{}")).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(Check("dynamodb", Put(value)).Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [TestCase("3E-40", "0.00000000000000000000000000000000000000030", ExpectedResult = Verdict.Valid)]
    [TestCase("3E-40", "0", ExpectedResult = Verdict.Invalid)]
    [TestCase("0.123456789012345678901234567890123", "0.1234567890123456789012345679",
        ExpectedResult = Verdict.Invalid)]
    public Verdict Numbers_are_exact(string written, string read) =>
        Check("dynamodb", Put($"{{'N':'{written}'}}"), Get($"{{'Item':{{{Key},'n':{{'N':'{read}'}}}}}}")).Verdict;

    [TestCase("Create Put Delete:BucketNotEmpty Create:BucketAlreadyOwnedByYou", ExpectedResult = Verdict.Valid)]
    [TestCase("Put:NoSuchBucket Create Delete Delete:NoSuchBucket Create", ExpectedResult = Verdict.Valid)]
    [TestCase("Create Put Delete", ExpectedResult = Verdict.Invalid)]
    [TestCase("Create Delete Put", ExpectedResult = Verdict.Invalid)]
    [TestCase("Create Create", ExpectedResult = Verdict.Invalid)]
    [TestCase("Create Put:NoSuchBucket", ExpectedResult = Verdict.Invalid)]
    public Verdict A_bucket_takes_objects_only_while_it_exists_and_is_deleted_only_when_empty(string calls) =>
        Check("s3", [.. calls.Split(' ').Select(call => call.Split(':')).Select(call => Call(
            "request",
            call[0] == "Put" ? "PutObject" : $"{call[0]}Bucket",
            call[0] == "Put" ? "{'Bucket':'b','Key':'k','Body':'1'}" : "{'Bucket':'b'}",
            call is [_, var error] ? $"{{'Error':'{error}'}}" : "{}"))]).Verdict;

    [Test]
    public void A_removal_may_or_may_not_create_its_item([Values("{}", $"{{'Item':{{{Key}}}}}")] string reply)
    {
        var remove = Call("request", "UpdateItem", $"{{{Address},'UpdateExpression':'REMOVE n'}}");

        Assert.That(Check("dynamodb", remove, Get(reply)).Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase(1, ExpectedResult = "UPDATED_NEW and UPDATED_OLD return what differs")]
    [TestCase(2, ExpectedResult = "GetItem returns the wrong reply")]
    public string? A_deviation_hides_no_other_anomaly_of_its_item(int read)
    {
        const string Add = "'UpdateExpression':'ADD n :a','ExpressionAttributeValues':{':a':{'N':'1'}}";
        var update = Call(
            "request",
            "UpdateItem",
            $"{{{Address},{Add},'ReturnValues':'UPDATED_NEW'}}",
            $"{{'Attributes':{{{Key},'n':{{'N':'1'}}}}}}");
        return Check("dynamodb", update, Get($"{{'Item':{{{Key},'n':{{'N':'{read}'}}}}}}")).Findings.Single().Subject;
    }

    [TestCase("@1-2", ExpectedResult = Verdict.Unknown)]
    [TestCase("@11-12", ExpectedResult = Verdict.Invalid)]
    public Verdict A_scan_may_see_half_of_a_transaction_only_while_that_runs(string time)
    {
        var puts = "pq".Select(key => $"{{'Put':{{'TableName':'t','Item':{{'pk':{{'S':'{key}'}}}}}}}}");
        var write = Call("request", "TransactWriteItems", $"{{'TransactItems':[{string.Join(',', puts)}]}}");
        var scan = Call("read", "Scan", "{'TableName':'t'}", $"{{'Items':[{{{Key}}}]}}");
        return Check("dynamodb", $"{write} @0-9", $"{scan} {time}").Verdict;
    }

    [TestCase("ｋ", "📁", ExpectedResult = Verdict.Valid)]
    [TestCase("📁", "ｋ", ExpectedResult = Verdict.Invalid)]
    public Verdict Objects_are_listed_by_their_UTF8_bytes(string first, string second)
    {
        var listing =
            $"{{'Contents':[{{'Key':'{first}','Size':1}},{{'Key':'{second}','Size':1}}],'IsTruncated':false}}";
        return Check("s3", Write("s3", first, 1), Write("s3", second, 1), Call("read", "ListObjectsV2", "{}", listing))
            .Verdict;
    }

    [TestCase(true, ExpectedResult = Verdict.Valid)]
    [TestCase(false, ExpectedResult = Verdict.Invalid)]
    public Verdict An_old_message_counts_as_delayed_only_after_a_clock_fault(bool hasFault)
    {
        var count = Call(
            "read", "GetQueueAttributes", "{'QueueUrl':'q'}",
            "{'Attributes':{'ApproximateNumberOfMessagesDelayed':'1'}}");
        var history = $"{Write("sqs", "q", 1)} @0-1; {count} @5000-5001";
        return CallScript.Check("sqs", history, new() { ClocksUntil = hasFault ? 9 * CallScript.Millisecond : null })
            .Verdict;
    }

    [TestCase("'MaxNumberOfMessages':1", ExpectedResult = "ReceiveMessage returns more than MaxNumberOfMessages")]
    [TestCase("'MaxNumberOfMessages':11", ExpectedResult = "ReceiveMessage is not rejected")]
    [TestCase("'MaxNumberOfMessages':2",
        ExpectedResult = "ReceiveMessage returns a message while another of its group is in flight")]
    [TestCase("'MaxNumberOfMessages':2,'ReceiveRequestAttemptId':'t'",
        ExpectedResult = "a repeated ReceiveRequestAttemptId")]
    [TestCase("'Other':1", ExpectedResult = "ReceiveMessage with Other")]
    public string? A_finding_names_the_rule_or_parameter(string parameters)
    {
        const string First = "{'Body':'1','ReceiptHandle':'a'}", Second = "{'Body':'2','ReceiptHandle':'b'}";
        var request = $"{{'QueueUrl':'q',{parameters}}}";
        return Check(
            "sqs",
            Write("sqs", "q", 1),
            Write("sqs", "q", 2),
            Call("request", "ReceiveMessage", request, $"{{'Messages':[{First},{Second}]}}"),
            Call("request", "ChangeMessageVisibility", "{'QueueUrl':'q','ReceiptHandle':'a','VisibilityTimeout':0}"),
            Call("request", "ReceiveMessage", request, $"{{'Messages':[{First}]}}")).Findings[0].Subject;
    }

    private static CheckResult Check(string model, params string[] calls) =>
        CallScript.Check(model, string.Join("; ", calls));

    private static string Put(string value, string reply = "{}") =>
        Call("request", "PutItem", $"{{'TableName':'t','Item':{{{Key},'n':{value}}}}}", reply);

    private static string Get(string reply) => Call("read", "GetItem", $"{{{Address}}}", reply);
}
