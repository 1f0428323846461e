using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Consistency;

/// <summary>Differences that dense runs of the real elastickv showed, and similar ones that must stay apart.</summary>
internal sealed class DenseDeviationsTests
{
    private const string Other = "not-linearizable";

    [TestCase("wrapped", "redis", ExpectedResult = "HINCRBY is not rejected")]
    [TestCase("batch", "sqs", ExpectedResult = Other)]
    public string Only_the_deviation_of_an_open_bug_has_a_name(string cut, string model) =>
        Check(model, RealHistory.Read(cut));

    [TestCase("multi [[DEL k 1]]", "read [[ZCARD k 1]]")]
    [TestCase("command [[ZADD k 1 ab 1]]", "read [[ZREVRANGEBYSCORE k 5 0 [a]]]")]
    public void The_wrong_reply_of_a_fixed_bug_is_not_linearizable(string write, string read) => Assert.That(
        CallScript.Check("redis", $"command [[ZADD k 1 a 1]] @0-1; {write} @5000-5001; {read} @6000-6001").Findings
            .Select(finding => finding.Variant ?? finding.Kind),
        Is.EqualTo([Other]));

    private static string Check(string model, List<Operation> history) => string.Join(
        "; ",
        new ModelChecker(model, model).Check(new RunRecord { History = new History(history) }, CancellationToken.None)
            .Findings.Select(finding => finding.Variant ?? finding.Kind)
            .Where(name => !name.StartsWith("an emptied", StringComparison.Ordinal)));
}
