using System.Text;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Formats;

internal sealed class JepsenLogParserTests
{
    [TestCase("0 :invoke :read", "0 Invoke read nil")]
    [TestCase("INFO - 12 \t:ok\t:read\t3", "12 Ok read 3")]
    [TestCase("INFO\t1 :fail :cas [1 2] why", "1 Fail cas [1 2]")]
    [TestCase("2 :info :write 4", "2 Info write 4")]
    public void A_line_has_process_type_function_and_value(string line, string expected) => Assert.That(Parse(line), Is.EqualTo(expected));

    [Test]
    public void Other_lines_are_skipped([Values("started", ":ok :read", "1:ok :read", "1 :okay :read", ":nemesis :info :start")] string line) =>
        Assert.That(Parse(line), Is.Null);

    [TestCase("1x :ok :read", "\"1x\" before :ok is not a process number")]
    [TestCase("-1 :fail :read", "\"-1\" before :fail is not a process number")]
    [TestCase(" :ok :read", "\"\" before :ok is not a process number")]
    [TestCase("1 :ok", "the text ends in the middle of a value")]
    [TestCase("1 :ok 2", "the line has no f")]
    public void A_malformed_line_is_rejected_with_the_reason(string line, string message) => Assert.That(() => Parse(line), Throws.TypeOf<FormatException>().With.Message.EqualTo(message));

    [TestCase("1 :info :write :ok", "1 Info write :ok")]
    [TestCase("1 :ok :read :fail", "1 Ok read :fail")]
    [TestCase(":nemesis :info :start {:n1 :ok :n2 :ok}", null)]
    public void A_value_may_have_the_name_of_a_type(string line, string? expected) => Assert.That(Parse(line), Is.EqualTo(expected));

    private static string? Parse(string line) =>
        new JepsenLogParser().Parse(Encoding.UTF8.GetBytes(line)) is { } found ? $"{found.Process} {found.Type} {found.Function} {found.Value}" : null;
}
