using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Tests.Consistency;

/// <summary>Differences that dense runs of the real elastickv showed, and similar ones that must stay apart.</summary>
internal sealed class DenseDeviationsTests
{
    private const string Skip = "ZREVRANGEBYSCORE skips a longer name";
    private const string Order = "messages of one millisecond come in the order of their ids";
    private const string Other = "not-linearizable";

    [TestCase("wrapped", "redis", ExpectedResult = "HINCRBY is not rejected")]
    [TestCase("batch", "sqs", ExpectedResult = Order)]
    public string Each_recorded_deviation_is_classified_by_name(string cut, string model) =>
        Check(model, LoggedRun.ReadHistory(cut));

    [Test]
    public void A_message_with_a_later_id_may_not_overtake()
    {
        var history = LoggedRun.ReadHistory("batch").ConvertAll(one => one with { Value = Rename(one.Value) });

        Assert.That(Check("sqs", history), Is.EqualTo(Other));

        static OperationValue Rename(OperationValue value) => value.Text is { } text
            ? OperationValue.Of(text.Replace("10e6cdfc", "f0e6cdfc", StringComparison.Ordinal))
            : value.Items is { } items ? OperationValue.Of([.. items.Select(Rename)]) : value;
    }

    [TestCase("command [[ZADD k 1 ab 1]]", "read [[ZREVRANGEBYSCORE k 5 0 [a]]]", ExpectedResult = Skip)]
    [TestCase("multi [[ZADD k 1 ab 1] [ZREM k a 1]]", "read [[ZREVRANGEBYSCORE k 5 0 []]]", ExpectedResult = Skip)]
    [TestCase("command [[ZADD k 1 ab 1]]", "read [[ZREVRANGEBYSCORE k 5 0 [ab]]]", ExpectedResult = Other)]
    [TestCase("command [[ZADD k 2 ab 1]]", "read [[ZREVRANGEBYSCORE k 5 0 [a]]]", ExpectedResult = Other)]
    [TestCase("command [[ZADD k 1 ab 1]]", "read [[ZRANGEBYSCORE k 0 5 [a]]]", ExpectedResult = Other)]
    public string? A_wrong_read_of_a_sorted_set_needs_its_trigger(string write, string read) => CallScript
        .Check("redis", $"command [[ZADD k 1 a 1]] @0-1; {write} @5000-5001; {read} @6000-6001").Findings
        .Select(finding => finding.Variant ?? finding.Kind)
        .Single();

    private static string Check(string model, List<Operation> history) => string.Join(
        "; ",
        new ModelChecker(model, model).Check(new RunRecord { History = new History(history) }, CancellationToken.None)
            .Findings.Select(finding => finding.Variant ?? finding.Kind)
            .Where(name => !name.StartsWith("an emptied", StringComparison.Ordinal)));
}
