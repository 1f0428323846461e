using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Formats;

internal sealed class IndependentKeysTests
{
    [Test]
    public void A_later_read_decides_whether_the_pair_in_a_command_contains_a_key([Values("write", "cas", "add", "remove", "enqueue", "put", "append")] string function)
    {
        Assert.That(Unwrap(Invoke(function, "[1 nil]"), Invoke("read", "nil"), Invoke("read", "[2 nil]")), Is.EqualTo("=[1 nil] =nil =[2 nil]"));
        Assert.That(Unwrap(Invoke(function, "[1 5]"), Invoke("read", "[2 nil]"), Invoke("read", "[3 nil]")), Is.EqualTo("1=5 2=nil 3=nil"));
    }

    [Test]
    public void Completions_are_ignored_when_detecting_independent_keys() =>
        Assert.That(Unwrap(Invoke("read", "7") with { Type = OperationType.Ok }, Invoke("read", "[2 nil]")), Is.EqualTo("=7 2=nil"));

    [Test]
    public void An_operation_that_names_its_key_has_none_in_its_value()
    {
        var named = Invoke("read", "[1 nil]") with { Key = "k" };

        Assert.That(Unwrap(named, Invoke("read", "[2 nil]")), Is.EqualTo("k=[1 nil] =[2 nil]"));
        Assert.That(Unwrap(Invoke("read", "[2 nil]"), named), Is.EqualTo("2=nil k=[1 nil]"));
    }

    [Test]
    public void An_empty_step_is_no_key() => Assert.That(Unwrap(Invoke("txn", "[[] []]")), Is.EqualTo("=[[] []]"));

    private static Operation Invoke(string function, string value) =>
        new() { Index = 0, Time = 0, Process = 0, Type = OperationType.Invoke, Function = function, Value = OperationValue.Parse(value) };

    private static string Unwrap(params Operation[] operations) =>
        string.Join(' ', new IndependentKeys(Independence.Auto).Unwrap(operations).Select(operation => $"{operation.Key}={operation.Value}"));
}
