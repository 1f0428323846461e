using Elastickv.Jepsen.Checker.Consistency.SortedSets;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.SortedSets;

internal sealed class SortedSetCallsTests
{
    [TestCase("[[a 5] [b 5] [c 9]]", "5 9", null)]
    [TestCase("[[a -6]]", "-5 9", "a has score -6, outside the range -5 to 9")]
    [TestCase("[[a 10] [b 11]]", "5 9", "a has score 10, outside the range 5 to 9")]
    [TestCase("[[a 10]]", "5 +inf", null)]
    [TestCase("[[a 4]]", "5 +inf", "a has score 4, outside the range 5 to Infinity")]
    [TestCase("[[a -10]]", "-inf 9", null)]
    [TestCase("[[a 5] [a 5] [b 6] [b 6]]", "", "a appears twice")]
    [TestCase("[[a 6] [b 5] [c 4]]", "", "a with score 6 comes before b with score 5")]
    [TestCase("[[b 5] [a 5]]", "", "b with score 5 comes before a with score 5")]
    public void The_first_defect_of_an_impossible_sorted_set_response_is_reported(
        string answer, string range, string? expected)
    {
        var asked = range.Length == 0 ? OperationValue.Nil : OperationValue.Of(range);

        var read = SortedSetCalls.Normalize(CallScript.Calls("read")[0], asked, OperationValue.Parse(answer));

        Assert.That(SortedSetCalls.FindFault(read), Is.EqualTo(expected));
    }
}
