using System.Text;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Parsing;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Parsing;

internal sealed class CallScannerTests
{
    [TestCase("""{"process":0,"f":"read"}""")]
    [TestCase("""{"process":0,"type":,"f":"read"}""")]
    [TestCase("""{"process":4294967296,"type":"ok","f":"read"}""")]
    [TestCase("""{"process":0,"type":"ok","f":"read","process":}""")]
    [TestCase("""{"process":0,"type":"ok","f":"read","key":"1"}""")]
    [TestCase("""{"process":0,"type":"ok","f":"read","value":""")]
    [TestCase("""{"process":0,"type":"ok","f":"read","value":[}""")]
    public void The_fast_scanner_declines_incomplete_or_unusual_lines(string line)
    {
        var found = default(CallEvent);
        Assert.That(new CallScanner(new CallNames()).TryScan(Encoding.UTF8.GetBytes(line), ref found), Is.False);
    }

    [Test]
    public void A_list_that_a_process_repeats_takes_no_memory_of_its_own()
    {
        var scanner = new CallScanner(new CallNames());
        var (first, second) = (Scan(scanner, "[1,2]"), Scan(scanner, "[1,2]"));

        Assert.That((second, first.Numbers.Overlaps(second.Numbers)), Is.EqualTo((OperationValue.Of(1, 2), true)));
    }

    [Test]
    public void A_number_with_the_previous_one_as_prefix_is_parsed_separately()
    {
        var scanner = new CallScanner(new CallNames());
        Assert.That(new[] { Scan(scanner, "1"), Scan(scanner, "12") }, Is.EqualTo(new OperationValue[] { 1, 12 }));
    }

    private static OperationValue Scan(CallScanner scanner, string value)
    {
        var found = default(CallEvent);
        Assert.That(scanner.TryScan(Encoding.UTF8.GetBytes($$"""{"process":0,"value":{{value}},"type":"ok","f":"read"}"""), ref found), Is.True);
        return found.Value;
    }
}
