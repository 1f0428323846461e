using System.Text;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Histories.Parsing;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Formats;

internal sealed class BatchIntakeTests
{
    private const string Line = """{"type":"ok","f":"read"}""" + "\n";

    [TestCase("", false)]
    [TestCase("{\"ty", true)]
    public void Every_block_is_reported_and_so_is_a_torn_tail(string tail, bool isTorn)
    {
        var text = Line + new string(' ', LineBlockReader.BlockBytes - 10) + Line + tail;
        using var input = HistoryInput.Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "test");
        var log = new EventLog();
        var counts = new List<int>();

        new BatchIntake(input, () => new CallBatch(log)).Read(() => counts.Add(log.EventCount));

        Assert.That(counts, Is.EqualTo(new[] { 1, 2 }));
        Assert.That(input.TornTail, Is.EqualTo(isTorn));
    }
}
