using System.Text;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Formats;

internal sealed class FormatDetectorTests
{
    [TestCase("", HistoryFormat.JsonLines)]
    [TestCase("nonsense", HistoryFormat.JsonLines)]
    [TestCase("\r\n[ { \"f\"", HistoryFormat.JsonLines)]
    [TestCase("[]", HistoryFormat.Edn)]
    [TestCase("jepsen begins", HistoryFormat.JepsenLog)]
    [TestCase(":invoke", HistoryFormat.JepsenLog)]
    [TestCase("0 :invoke :read nil", HistoryFormat.JepsenLog)]
    public void The_format_is_detected_from_the_start_of_the_input(string text, HistoryFormat expected) =>
        Assert.That(FormatDetector.Detect(Encoding.UTF8.GetBytes(text)), Is.EqualTo(expected));

    [TestCase("{a}\n{", true)]
    [TestCase("\n {a} \t\r\n", true)]
    [TestCase("{a}", false)]
    [TestCase("{a\n}\n", false)]
    [TestCase("[{a}\n", false)]
    public void One_object_per_line_is_detected_from_the_first_line(string text, bool expected) =>
        Assert.That(FormatDetector.HasObjectPerLine(Encoding.UTF8.GetBytes(text)), Is.EqualTo(expected));
}
