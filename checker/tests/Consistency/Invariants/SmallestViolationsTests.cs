using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class SmallestViolationsTests
{
    private static readonly Explanation Original = new("As it was.\n");

    [Test]
    public void Calls_are_left_out_as_long_as_the_violation_stays() =>
        Assert.That(Messages(Shrink(1, Of("lasting", 1, 3, 5, 7), Of("lasting", 1, 3, 7))), Is.EqualTo("lasting 3 7"));

    [TestCase("lasting", 0)]
    [TestCase("other", 1)]
    public void A_violation_is_not_shrunk_if_time_is_up_or_its_kind_does_not_allow_it(string kind, int seconds)
    {
        var result = Shrink(seconds, Of(kind, 1, 3, 7));

        Assert.That((Messages(result), result.Explanation), Is.EqualTo(($"{kind} 1 3 7", Original)));
    }

    [Test]
    public void A_violation_is_replaced_by_one_of_the_same_kind_on_a_subset_of_its_calls()
    {
        var result = Shrink(1, Of("other", 1, 3, 5), Of("other", 1, 3), Of("other", 3, 5, 7), Of("third", 1), Of("other"));

        Assert.That(Messages(result), Is.EqualTo("other 1 3, other 3 5 7, third 1, other"));
        Assert.That(result.Explanation!.Text, Does.Contain("send 1").And.Contain("send 2").And.Not.Contain("send 3"));
    }

    private static CheckResult Shrink(int seconds, params Finding[] findings)
    {
        var budget = new CheckBudget(new SearchLimits(TimeSpan.FromSeconds(seconds), 0), new FakeTimeProvider(), CancellationToken.None);
        var smallest = new SmallestViolations(CallScript.Calls("send 1; send 2; send 3; send 4"), ["lasting"], HistoryNeeds.All, Judge, budget);
        return smallest.Of(Result(findings) with { Explanation = Original });
    }

    /// <summary>#3 and #7 contradict each other, and all calls are blamed for it.</summary>
    private static CheckResult Judge(CallTable table)
    {
        long[] all = [.. table.Select(call => call.Index)];
        return all.Count(index => index is 3 or 7) == 2 ? Result(Of("other", all), Of("lasting", all)) : Result(Of("lasting"));
    }

    private static Finding Of(string kind, params long[] operations) => new(kind, $"{kind} {string.Join(' ', operations)}".TrimEnd()) { Operations = [.. operations] };

    private static CheckResult Result(params Finding[] findings) => new("test", Verdict.Invalid, [.. findings], ImmutableSortedDictionary<string, long>.Empty);

    private static string Messages(CheckResult result) => string.Join(", ", result.Findings.Select(finding => finding.Message));
}
