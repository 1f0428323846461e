using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class ViolationExplanationTests
{
    private static readonly Finding Lost = new("lost", "It is lost.");

    [Test]
    public void Calls_are_listed_once_in_time_order_and_the_last_of_the_proof_is_marked()
    {
        var calls = CallScript.Calls("add 100; read; drain?");
        var explanation = ViolationExplanation.Of(Lost, [calls[2], calls[2], calls[0] with { Node = "n1" }, calls[1]]);

        Assert.That(explanation.Text, Is.EqualTo("""
            These operations prove it (lost):

                #1     add 100   process 0 at n1, from #0 to #1, 0.000000 to 0.001000 s
              > #3     read nil  process 1, from #2 to #3, 0.002000 to 0.003000 s
                #5     drain     process 2, from #4 on, outcome unknown, 0.004000 s

            """));
        Assert.That(explanation.Svg, Does.Contain("\"call guilty\"><title>#3 ").And.Contain("\"call open\"><title>#5 ").And.Contain(">#1 add 100<"));
        Assert.That(explanation.Svg, Does.Contain(">a) It is lost.<").And.Contain("not to scale"));
    }

    [Test]
    public void Of_a_long_proof_the_last_fourteen_calls_are_shown() => Assert.That(
        ViolationExplanation.Of(Lost, CallScript.Calls(string.Join("; ", Enumerable.Range(1, 15).Select(element => $"add {element}")))).Text,
        Does.Contain("add 2 ").And.Contain("add 15 ").And.Not.Contain("add 1 "));
}
