using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

public sealed class CallResultTests
{
    [Test]
    public void A_command_keeps_the_one_value_that_is_told([Values("write", "cas", "put", "append", "add", "remove", "enqueue", "delete", "transfer")] string function)
    {
        Assert.That(new[] { Of(function, "1", "nil"), Of(function, "nil", "1"), Of(function, "1", "1") }, Has.All.EqualTo("1"));
        Assert.That(() => Of(function, "1", "2"), Throws.TypeOf<FormatException>().With.Message.EqualTo($"a {function} of 1 completes with 2"));
    }

    [TestCase("[[:r 1 nil] [:w 2 3]]", "[[:r 1 5] [:w 2 3]]")]
    [TestCase("[[:poll]]", "[[:poll 1 2]]")]
    [TestCase("[]", "[1 2]")]
    [TestCase("nil", "[1 2]")]
    [TestCase("[1 2]", "3")]
    public void An_answer_fills_in_what_was_left_open(string asked, string answered) => Assert.That(Of("txn", asked, answered), Is.EqualTo(answered));

    [TestCase("[]")]
    [TestCase("[[:r 1 nil]]")]
    [TestCase("[[:w 1 nil] [:r 2 nil]]")]
    [TestCase("[[:r 1 nil] [:r 3 nil]]")]
    public void An_answer_with_other_steps_is_of_another_call(string answered) =>
        Assert.That(
            () => Of("txn", "[[:r 1 nil] [:r 2 nil]]", answered),
            Throws.TypeOf<FormatException>().With.Message.Contains("different keys or steps"));

    private static string Of(string function, string asked, string answered) =>
        CallResult.Of(function, OperationValue.Parse(asked), OperationValue.Parse(answered)).ToString();
}
