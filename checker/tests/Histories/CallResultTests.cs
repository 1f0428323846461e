using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class CallResultTests
{
    [Test]
    public void A_command_keeps_its_value_and_rejects_a_different_completion_value([Values("write", "cas", "put", "append", "add", "remove", "enqueue", "delete", "transfer")] string function)
    {
        Assert.That(new[] { Of(function, "1", "nil"), Of(function, "nil", "1"), Of(function, "1", "1") }, Has.All.EqualTo("1"));
        Assert.That(() => Of(function, "1", "2"), Throws.TypeOf<FormatException>().With.Message.EqualTo($"a {function} of 1 completes with 2"));
    }

    [TestCase("[[:r 1 nil] [:w 2 3]]", "[[:r 1 5] [:w 2 3]]")]
    [TestCase("[[:poll]]", "[[:poll 1 2]]")]
    [TestCase("[]", "[1 2]")]
    [TestCase("nil", "[1 2]")]
    [TestCase("[1 2]", "3")]
    public void A_completion_fills_in_the_values_left_open_by_its_invocation(string asked, string answered) => Assert.That(Of("txn", asked, answered), Is.EqualTo(answered));

    [TestCase("[]")]
    [TestCase("[[:r 1 nil]]")]
    [TestCase("[[:w 1 nil] [:r 2 nil]]")]
    [TestCase("[[:r 1 nil] [:r 3 nil]]")]
    public void A_completion_with_different_steps_is_rejected(string answered) =>
        Assert.That(
            () => Of("txn", "[[:r 1 nil] [:r 2 nil]]", answered),
            Throws.TypeOf<FormatException>().With.Message.Contains("different keys or steps"));

    private static string Of(string function, string asked, string answered) =>
        CallResult.Of(function, OperationValue.Parse(asked), OperationValue.Parse(answered)).ToString();
}
