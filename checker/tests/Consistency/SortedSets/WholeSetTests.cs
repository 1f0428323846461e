using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.SortedSets;

internal sealed class WholeSetTests
{
    private const string Model = "sorted-set";

    [TestCase("read [[b 6]] @0-9; add [a 4] @1-2; add [b 6] @3-4", "not-linearizable")]
    [TestCase("add [a 4] @0-1; read [[a 4] [b 6]] @2-9; remove a @3-4; add [b 6] @5-6", "not-linearizable")]
    [TestCase("add [a 4] @0-9; add [b 6] @0-9; read [[a 4]] @1-8; read [[b 6]] @1-8", "not-linearizable")]
    [TestCase("read [1 9] -> [[b 6]] @0-9; add [a 4] @1-2; add [b 6] @3-4", "left-out")]
    [TestCase("add [a 4]; remove? a; read [1 9] -> []; read [1 9] -> [[a 4]]", "not-linearizable")]
    [TestCase("add [a 4]; add [b 6]; read \"-inf +inf\" -> [[b 6]]", "left-out")]
    [TestCase("add [a 4.5]; read [4.25 ##Inf] -> []", "left-out")]
    [TestCase("add [a 4]; read \"(4 9\" -> [[a 4]]", "wrong-order")]
    [TestCase("add [a 4]; incr [a 2.5] -> [a 7]; read [[a 6.5]]", "not-linearizable")]
    [TestCase("add [a 4]; remove a -> [a false]; read []", "not-linearizable")]
    [TestCase("add [b 1]; add [a 2]; read [[a 2] [b 1]]", "wrong-order")]
    [TestCase("add [b 1]; add [a 2]; read [1 9] -> {a 2}", "left-out")]
    public void An_impossible_history_is_invalid(string history, string kind)
    {
        var result = CallScript.Check(Model, history);

        Assert.That((result.Verdict, result.Findings[0].Kind), Is.EqualTo((Verdict.Invalid, kind)));
    }

    [TestCase("add [a 4.0]; read [[a 4]]; read [[a \"4\"]]; read [[a 4e0]]")]
    [TestCase("add [a 4]; remove? a; read [1 9] -> [[a 4]]; read [1 9] -> []")]
    [TestCase("add [a 4]; read \"(4 9\" -> []")]
    [TestCase("add? [a 4]; incr? [a 1.5]; incr a; read [[a 6.5]]; remove a -> [a true]; incr [a -2] -> [a -2]")]
    [TestCase("add [a 4]; read [1.0 9.0] -> {:bounds [1.0 9.0], :members [[a 4.0]]}")]
    [TestCase("add [b 1]; add [a 2]; read {a 2, b 1}; read #{[a 2] [b 1]}")]
    public void A_possible_history_is_valid(string history) =>
        Assert.That(CallScript.Check(Model, history).Verdict, Is.EqualTo(Verdict.Valid));

    [TestCase("add 1", "1 is not a member with a score")]
    [TestCase("add [a high]", "high is not a score")]
    [TestCase("add [a 1] -> [a 2]", "[a 2] is no result of [a 1]")]
    [TestCase("remove [a b]", "[a b] is not a member")]
    [TestCase("incr a -> [b 1]", "[b 1] is no result of a")]
    [TestCase("add [a 1]; read [[a b] 7]", "b is not a score")]
    [TestCase("add [a 1]; read [a 1]", "a is not a member with a score")]
    [TestCase("add [a 1]; read 7", "7 is not a list of members")]
    [TestCase("add [a 1]; read \"1..9\" -> []", "its range is not two scores")]
    [TestCase("add [a 1]; read [1 9 limit] -> []", "its range is not two scores")]
    [TestCase("add [a 1]; read [a z] -> []", "a is not a score")]
    [TestCase("add [a ##NaN]; read [[a ##NaN]]", "NaN is not a score")]
    [TestCase("add [a 1]; read [##NaN 9] -> [[a 1]]", "NaN is not a score")]
    public void A_value_that_cannot_be_read_is_bad_input(string history, string reason)
    {
        var error = Assert.Throws<MalformedHistoryException>(() => CallScript.Check(Model, history))!;

        Assert.That(error.Message, Does.EndWith(reason));
        Assert.That(error.Remedy, Does.Contain("add [m score]"));
    }

    [TestCase(false, Verdict.Invalid)]
    [TestCase(true, Verdict.Valid)]
    public void A_read_of_nil_is_empty_unless_nil_is_unknown(bool isUnknown, Verdict verdict) => Assert.That(
        CallScript.Check(Model, "add [a 1]; read [[a 1]]; read", new() { NilIsUnknown = isUnknown }).Verdict,
        Is.EqualTo(verdict));

    /// <summary>Every subset of the writes that timed out would be 2^30 states.</summary>
    [TestCase("[[a 40] [b 60]]", Verdict.Valid)]
    [TestCase("[[b 60]]", Verdict.Invalid)]
    public void Many_writes_that_timed_out_do_not_hold_up_the_search(string shown, Verdict verdict)
    {
        var lost = Enumerable.Range(0, 30).Select(n => string.Create(CultureInfo.InvariantCulture, $"add? [m{n} {n}]"));
        var events = CallScript.Events(
            $"{string.Join("; ", lost)}; read {shown} @100-109; add [a 40] @101-102; add [b 60] @103-104");

        var result = new ModelChecker("scores", Model)
            .Check(new RunRecord { History = new History(events) }, CancellationToken.None);

        Assert.That(result.Verdict, Is.EqualTo(verdict));
    }
}
