using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.SortedSets;

/// <summary>One member, m, and reads of the scores from 2 to 4 that show nobody.</summary>
internal sealed class RangeReadTests
{
    private const string Read = "read \"2 4\" -> []";

    private static readonly OperationValue Member = OperationValue.Of("m");

    [Test]
    public void The_member_and_the_range_are_named() => Assert.That(
        CallScript.Told("sorted-set", $"add [m 3]; {Read}"),
        Does.StartWith("left-out #1 #3").And.Contain("omits m").And.Contain("range 2 4"));

    [TestCase("add [m 1]", false)]
    [TestCase("add [m 2]", true)]
    [TestCase("add [m 9]; add [m 4]", true)]
    [TestCase("add [m 5]", false)]
    [TestCase("add [m 3]; remove m", false)]
    [TestCase("add [m 3]; remove! m", true)]
    [TestCase("add? [m 9]; add [m 3]", false)]
    [TestCase("add? [m 3]", false)]
    [TestCase("add? [m 2]; add? [m 4]; add [m 3]", true)]
    [TestCase("add? [m 2]; remove? m; add [m 3]", false)]
    [TestCase("incr m -> [m 1]; incr? m", false)]
    [TestCase("incr m -> [m 1]; incr m -> [m 2]; incr? m; incr? m; incr! m", true)]
    [TestCase("incr m -> [m 1]; incr m -> [m 2]; incr? m; incr? m; incr? m", false)]
    [TestCase("add [m 4]; incr m -> [m 5]", false)]
    public void A_range_read_must_include_a_member_only_if_it_cannot_be_outside_the_range(string before, bool isOwed) =>
        Assert.That(CallScript.Told("sorted-set", $"{before}; {Read}").Contains("left-out", StringComparison.Ordinal), Is.EqualTo(isOwed));

    [Test]
    public void A_member_that_was_never_incremented_is_not_at_zero() => Assert.That(CallScript.Told("sorted-set", "incr? m; read \"0 4\" -> []"), Does.Not.Contain("left-out"));

    [Test]
    public void Brute_force_finds_the_same_omissions([Values] bool isCounted)
    {
        var (wrong, found) = (0, 0);
        for (var seed = 0; seed < 2000; seed++)
        {
            var events = new RandomCalls(new Random(seed), Step, (random, _) => Invent(random, isCounted)) { LieShare = 0 }.Make();
            var isRight = BruteForce.IsLinearizable(CallTable.Pair(events).ToArray(), "", Step);
            var result = new ModelChecker("scores", "sorted-set").Check(new RunRecord { History = new History([.. events]) }, CancellationToken.None);
            if (isRight)
                Assert.That(result.Verdict, Is.Not.EqualTo(Verdict.Invalid), $"seed {seed}");
            wrong += isRight ? 0 : 1;
            found += result.Verdict == Verdict.Invalid ? 1 : 0;
        }

        Assert.That(found, Is.GreaterThan(100).And.EqualTo(wrong));
    }

    private static RandomCalls.Invention Invent(Random random, bool isCounted)
    {
        var added = OperationValue.Of(Member, random.Next(1, 6));
        return random.Next(8) switch
        {
            < 3 => new(FunctionName.Read, OperationValue.Of("2 4"), OperationValue.Parse("[]")),
            _ when isCounted => new(FunctionName.Incr, Member, [.. Enumerable.Range(1, 8).Select(sum => OperationValue.Of(Member, sum))]),
            3 => new(FunctionName.Remove, Member, Member),
            _ => new(FunctionName.Add, added, added),
        };
    }

    /// <summary>The state is as long as the score is high.</summary>
    private static IEnumerable<string> Step(string state, Call call) => call.Function switch
    {
        FunctionName.Add => [new string('x', (int)call.Value[1].Integer!.Value)],
        FunctionName.Remove => [""],
        FunctionName.Incr => !call.IsOk || call.Value[1].Integer == state.Length + 1 ? [state + "x"] : [],
        _ => call.IsOk && state.Length is >= 2 and <= 4 ? [] : [state],
    };
}
