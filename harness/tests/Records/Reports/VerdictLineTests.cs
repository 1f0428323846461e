using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports;

internal sealed class VerdictLineTests
{
    [Test]
    public void A_cause_of_any_length_fits_and_keeps_the_verdict_its_ends_and_the_mark(
        [Values("word ", "x", "\u001b", "\n", "\U0001F600")] string filler)
    {
        for (var count = 0; count < 200; count++)
        {
            var cause = $"n1 exited: {string.Concat(Enumerable.Repeat(filler, count))} bad key";

            var line = VerdictLine.Format("INVALID", [cause, "2 runs"], " [reference node]");

            Assert.That(line, Has.Length.AtMost(120).And.Match(@"^INVALID: n1 exited:.*bad key.* \[reference node]$"));
        }
    }

    [Test]
    public void A_lesser_clause_never_takes_the_place_of_one_that_does_not_fit() => Assert.That(
        VerdictLine.Format("UNKNOWN", ["a", "b", new string('c', 120), "all valid"]), Is.EqualTo("UNKNOWN: a; b."));

    [Test]
    public void A_cause_that_is_cut_is_first_given_whole()
    {
        var cause = string.Join(' ', Enumerable.Range(0, 100));

        Assert.That(VerdictLine.List("FAIL", "short"), Is.EqualTo(["FAIL: short."]));
        Assert.That(VerdictLine.List("FAIL", cause), Has.Count.EqualTo(2).And.ItemAt(0).EndsWith(cause));
    }
}
