using System.Text;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Edn;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Edn;

internal sealed class EdnLineParserTests
{
    private static readonly Operation Least = new() { Index = Operation.Unnumbered, Time = 0, Process = Operation.NoProcess, Type = OperationType.Ok, Function = "read" };

    [Test]
    public void Every_field_is_read() =>
        Assert.That(
            Parse("""{:index 1 :time 2 :process 3 :type :info :f :write :key "k" :value 4 :error [:no 5] :node :n1}"""),
            Is.EqualTo(Least with { Index = 1, Time = 2, Process = 3, Type = OperationType.Info, Function = "write", Key = "k", Value = 4, Error = "[:no 5]", Node = "n1" }));

    [TestCase("{:type :ok :f :read :error nil :node nil :key nil :process nil}")]
    [TestCase("""{:type "ok" :f "read"}""")]
    [TestCase("""#tag {:a/type :ok "value" 1 [2] 3 :other 4 :f :read}""")]
    public void Nil_and_unknown_fields_are_ignored(string line) => Assert.That(Parse(line), Is.EqualTo(Least));

    [Test]
    public void A_node_may_be_a_number() => Assert.That(Parse("{:type :ok :f :read :node 2}")!.Node, Is.EqualTo("2"));

    [TestCase(" ; nothing")]
    [TestCase("{:process :nemesis :type :info}")]
    public void Events_that_are_not_from_a_client_are_skipped(string line) => Assert.That(Parse(line), Is.Null);

    [TestCase("]", "an unexpected ]")]
    [TestCase("}", "an unexpected }")]
    [TestCase("1", "something that is not an operation")]
    [TestCase("{:type :maybe}", "an operation has no :type that is :invoke, :ok, :fail or :info")]
    public void A_malformed_line_is_rejected_with_the_reason(string line, string message) => Assert.That(() => Parse(line), Throws.TypeOf<FormatException>().With.Message.EqualTo(message));

    [Test]
    public void A_map_entry_whose_key_is_not_a_keyword_is_ignored() => Assert.That(Parse("""{"other" :value :type :ok :f :read}"""), Is.EqualTo(Least));

    [Test]
    public void A_zero_byte_before_an_operation_is_rejected() =>
        Assert.That(() => Parse("\0{:type :ok :f :read}"), Throws.TypeOf<FormatException>().With.Message.EqualTo("an unexpected zero byte"));

    private static Operation? Parse(string line) => new EdnLineParser().Parse(Encoding.UTF8.GetBytes(line));
}
