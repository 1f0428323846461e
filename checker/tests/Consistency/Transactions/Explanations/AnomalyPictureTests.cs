using System.Xml.Linq;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Explanations;

internal sealed class AnomalyPictureTests
{
    [TestCase(new[] { 100, 19 }, new[] { 120 })]
    [TestCase(new[] { 100, 20 }, new[] { 100, 20 })]
    [TestCase(new[] { 130, 5, 5 }, new[] { 130, 11 })]
    public void Lines_are_broken_between_words_beyond_120_characters(int[] words, int[] lines) => Assert.That(
        Draw(words).Where(element => (string?)element.Attribute("class") == "faint").Select(element => element.Value.Length), Is.EqualTo(lines));

    [Test]
    public void A_box_is_as_wide_as_its_longest_line() => Assert.That(WidthOfBox([100, 30]), Is.EqualTo(WidthOfBox([100])).And.GreaterThan(WidthOfBox([30])));

    private static double WidthOfBox(int[] words) => (double)Draw(words).Single(element => (string?)element.Attribute("class") == "call").Attribute("width")!;

    private static IEnumerable<XElement> Draw(int[] words)
    {
        var text = string.Join(' ', words.Select(length => new string('a', length)));
        return XDocument.Parse(AnomalyPicture.Draw([new Anomaly("G0", text, "") { Parts = [new AnomalyPart("", [text], [])] }])).Descendants();
    }
}
