using System.Xml.Linq;
using Elastickv.Jepsen.Checker.Consistency.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Explanations;

internal sealed class TimelineTests
{
    [TestCase(1, 0, 1)]
    [TestCase(1, -1, 0)]
    [TestCase(-1, 0, 0)]
    public void An_arrow_needs_both_its_ends(int from, int to, int arrows) => Assert.That(Parts(Draw("a; b", new Reason("So.", from, to)), "before"), Has.Count.EqualTo(arrows));

    [Test]
    public void A_box_spans_the_calls_nested_in_its_interval_and_fits_the_picture()
    {
        var picture = Draw("a @0-9; b @1-2");
        var boxes = Parts(picture, "call");

        Assert.That(new[] { Left(boxes[0]), Left(boxes[1]), Right(boxes[1]), Right(boxes[0]), Width(picture) }, Is.Ordered);
    }

    [Test]
    public void A_call_without_invocation_has_room_for_its_label()
    {
        var call = new TimelineCall(CallScript.Calls("a")[0] with { End = 0 }, "label");

        Assert.That(Width(Parts(XElement.Parse(new Timeline([call]).Draw("", "", [])), "call")[0]), Is.GreaterThan(call.Label.Length * Svg.CharacterWidth));
    }

    private static XElement Draw(string history, params Reason[] reasons) =>
        XElement.Parse(new Timeline([.. CallScript.Calls(history).Select(call => new TimelineCall(call, call.Function))]).Draw("", "", reasons));

    private static List<XElement> Parts(XElement picture, string style) => [.. picture.Elements().Where(part => (string?)part.Attribute("class") == style)];

    private static double Left(XElement part) => (double)part.Attribute("x")!;

    private static double Width(XElement part) => (double)part.Attribute("width")!;

    private static double Right(XElement part) => Left(part) + Width(part);
}
