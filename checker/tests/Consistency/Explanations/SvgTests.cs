using Elastickv.Jepsen.Checker.Consistency.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Explanations;

internal sealed class SvgTests
{
    [Test]
    public void Characters_invalid_in_XML_are_escaped_or_replaced()
    {
        var svg = new Svg();
        svg.Text(1, 2.54, "<a> & \"b\" \u0001 \U0001F600");

        Assert.That(svg.ToDocument(10, 10), Does.Contain("<text x=\"1\" y=\"2.5\" class=\"\">&lt;a&gt; &amp; &quot;b&quot; \uFFFD \U0001F600</text>"));
    }
}
