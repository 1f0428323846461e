using Elastickv.Jepsen.Harness.Records.Reports.Explanations;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Explanations;

internal sealed class MarkdownTests
{
    [TestCase("(*Store).Get got <nil> | __x__", @"(\*Store).Get got &lt;nil&gt; \| \_\_x\_\_")]
    [TestCase("[a](b) `c` &amp; @octocat", @"\[a\](b) \`c\` &amp;amp; @&#8203;octocat")]
    [TestCase("\e[31m\nred", @"\\u001b\[31m red")]
    public void Markdown_characters_in_text_are_escaped(string text, string escaped) => Assert.That(Markdown.Text(text), Is.EqualTo(escaped));

    [TestCase("a", "`a`")]
    [TestCase("a ``b`", "``` a ``b` ```")]
    public void A_code_span_uses_a_longer_delimiter_than_the_backticks_it_contains(string text, string span) => Assert.That(Markdown.Code(text), Is.EqualTo(span));

    [Test]
    public void A_fence_is_longer_than_any_in_the_text() =>
        Assert.That(Markdown.Block(["\ex", "```"]), Is.EqualTo("````\n\\u001bx\n```\n````"));
}
