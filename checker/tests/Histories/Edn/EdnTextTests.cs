using System.Text;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Edn;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Edn;

internal sealed class EdnTextTests
{
    [TestCase(" ,\t\r\n\f1", "1")]
    [TestCase("; one\n;two\n3 ; last", "3")]
    [TestCase("#_1 #_ #_ 2 3 4", "4")]
    [TestCase("(1 [2 #{3 4}] 5)", "[1 [2 [3 4]] 5]")]
    [TestCase("[0 {:a 1 :b {:c 2}} 3]", "[0 [[:a 1] [:b [[:c 2]]]] 3]")]
    [TestCase("[a\"b\"c;d\ne]", "[a b c e]")]
    [TestCase("""["" "\"" "a\\" "\n\tb" 1]""", "[ \" a\\ \n\tb 1]")]
    [TestCase("\"\\\\\"", "\\")]
    [TestCase(@"\a", @"\a")]
    [TestCase(@"[\newline \]]", @"[\newline \]]")]
    [TestCase("#\"a+\"", "a+")]
    [TestCase("##Inf", "Inf")]
    [TestCase("#my/tag [1]", "[1]")]
    [TestCase("^:meta [1]", "[1]")]
    [TestCase("[- + -a +0 -9N 9N 0x10 a1]", "[- + -a 0 -9 9 16 a1]")]
    public void A_value_is_read_to_its_end(string text, string expected) => Assert.That(Read(text).ToString(), Is.EqualTo(expected));

    [Test]
    public void Nil_is_parsed_as_the_nil_value() => Assert.That(Read("nil").IsNil, Is.True);

    [TestCase("", "the text ends in the middle of a value")]
    [TestCase("#", "the text ends in the middle of a value")]
    [TestCase("#_", "the text ends in the middle of a value")]
    [TestCase("(1", "the text ends before a )")]
    [TestCase("[1)", "an unexpected )")]
    [TestCase("(1]", "an unexpected ]")]
    [TestCase("}", "an unexpected }")]
    [TestCase("{:a}", "a map has a key without a value")]
    [TestCase("\"a", "the text ends in the middle of a string")]
    [TestCase("\"a\\", "the text ends in the middle of a string")]
    [TestCase("\"a\\\"", "the text ends in the middle of a string")]
    [TestCase("\"a\\nb", "the text ends in the middle of a string")]
    [TestCase("\\", "the text ends in the middle of a character")]
    [TestCase(":", "a colon without a name")]
    public void Malformed_EDN_is_rejected_with_the_reason(string text, string message) => Assert.That(() => Read(text), Throws.TypeOf<FormatException>().With.Message.EqualTo(message));

    [Test]
    public void Depth_is_limited_and_length_is_not()
    {
        var deepest = new string('[', 64) + new string(']', 64);

        Assert.That(Read(deepest).ToString(), Is.EqualTo(deepest));
        Assert.That(() => Read($"[{deepest}]"), Throws.TypeOf<FormatException>().With.Message.EqualTo("values are nested more than 64 deep"));
        Assert.That(Read($"[{string.Join(' ', Enumerable.Range(0, 100))}]")[99].Integer, Is.EqualTo(99));
    }

    [Test]
    public void A_symbol_that_ends_in_digits_is_no_number() => Assert.That(Read("--1"), Is.EqualTo(OperationValue.Of(new Word("--1"))));

    [Test]
    public void An_empty_tag_does_not_consume_part_of_its_value() => Assert.That(Read("#(1 2)"), Is.EqualTo(OperationValue.Of(1, 2)));

    private static OperationValue Read(string text)
    {
        var reader = new EdnText(Encoding.UTF8.GetBytes(text), new EdnWords());
        var value = reader.Read();
        Assert.That(reader.SkipBlank(), Is.Zero);
        return value;
    }
}
