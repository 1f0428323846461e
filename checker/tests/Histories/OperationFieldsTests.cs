using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class OperationFieldsTests
{
    [TestCase("2147483647", int.MaxValue)]
    [TestCase("-2147483648", int.MinValue)]
    [TestCase("\"-7\"", -7)]
    [TestCase("nil", null)]
    public void A_numeric_process_is_a_client_even_when_quoted(string process, int? expected) =>
        Assert.That((With(process).Process, With(process).IsNotClient), Is.EqualTo((expected, false)));

    [Test]
    public void A_named_process_is_not_a_client([Values(":nemesis", "\"nemesis\"", "nemesis", ":7")] string process) => Assert.That(With(process).ToOperation("*"), Is.Null);

    [TestCase("2147483648", "the process is not a 32-bit integer")]
    [TestCase("-2147483649", "the process is not a 32-bit integer")]
    [TestCase("true", "the process is neither an integer nor a name")]
    [TestCase("[1]", "the process is neither an integer nor a name")]
    public void An_invalid_process_is_rejected(string process, string message) =>
        Assert.That(() => With(process), Throws.TypeOf<FormatException>().With.Message.EqualTo(message));

    [Test]
    public void A_list_without_function_is_a_transaction_even_of_no_steps() =>
        Assert.That(new OperationFields { Type = OperationType.Ok, Value = OperationValue.Parse("[]") }.ToOperation("*")!.Function, Is.EqualTo("txn"));

    private static OperationFields With(string process)
    {
        var fields = default(OperationFields);
        fields.SetProcess(OperationValue.Parse($"[{process}]")[0]);
        return fields;
    }
}
