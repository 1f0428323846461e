using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class ServiceCheckTests
{
    private static readonly Dictionary<string, string> Queue = new(StringComparer.Ordinal)
    {
        ["send-1"] = ServiceCalls.Write("sqs", "q", 1),
        ["send-2"] = ServiceCalls.Write("sqs", "q", 2),
        ["get-1"] = Receive(1, "a"),
        ["again-1"] = Receive(1, "b"),
        ["get-2"] = Receive(2, "c"),
        ["get?"] = Receive(1, "a").Replace("request", "request?", StringComparison.Ordinal),
        ["delete"] = ServiceCalls.Call("request", "DeleteMessage", "{'QueueUrl':'q','ReceiptHandle':'a'}"),
        ["refused"] = ServiceCalls.Call(
            "request", "DeleteMessage", "{'QueueUrl':'q','ReceiptHandle':'a'}", "{'Error':'ReceiptHandleIsInvalid'}"),
        ["show"] = ServiceCalls.Call(
            "request", "ChangeMessageVisibility", "{'QueueUrl':'q','ReceiptHandle':'a','VisibilityTimeout':0}"),
    };

    [TestCase("send-1 send-2 get-1 delete get-2", Verdict.Valid)]
    [TestCase("send-1 send-2 get-2", Verdict.Invalid)]
    [TestCase("send-1 get-1 again-1", Verdict.Invalid)]
    [TestCase("send-1 get-1 show again-1", Verdict.Valid)]
    [TestCase("send-1 get-1 refused", Verdict.Invalid)]
    [TestCase("send-1 get-1 show again-1 refused", Verdict.Valid)]
    [TestCase("send-1 get? again-1", Verdict.Valid)]
    [TestCase("send-1 send-1 get-1 delete again-1", Verdict.Invalid)]
    public void A_queue_keeps_its_order_and_its_timeouts(string calls, Verdict verdict)
    {
        var history = string.Join("; ", calls.Split(' ').Select(call => Queue[call]));

        Assert.That(CallScript.Check("sqs", history).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void A_wrong_reply_is_an_incompatibility_only_on_private_data([Values("dynamodb", "s3", "sqs")] string model)
    {
        var (write, read) = (ServiceCalls.Write(model, "k", 1), ServiceCalls.Read(model, "k", []));

        Assert.That(CallScript.Found(model, $"0:{write}; 0:{read}"), Is.EqualTo($"{model}-incompatible #1 #3"));
        Assert.That(CallScript.Found(model, $"0:{write}; 1:{read}"), Does.StartWith("not-linearizable"));
    }

    [Test]
    public void An_option_outside_the_model_makes_the_verdict_unknown()
    {
        var result = CallScript.Check("s3", ServiceCalls.Call("read", "GetObject", "{'Key':'k','VersionId':'1'}"));

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(result.Findings.Select(finding => finding.Kind), Does.Contain("not-in-model"));
    }

    private static string Receive(int body, string receipt) => ServiceCalls.Call(
        "request",
        "ReceiveMessage",
        "{'QueueUrl':'q','VisibilityTimeout':60}",
        $"{{'Messages':[{{'Body':'{body}','ReceiptHandle':'{receipt}'}}]}}");
}
