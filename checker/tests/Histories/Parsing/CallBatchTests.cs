using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Parsing;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Parsing;

internal sealed class CallBatchTests
{
    [Test]
    public void Events_are_delivered_once_and_keep_an_explicit_index()
    {
        var log = new EventLog();
        var batch = new CallBatch(log);

        batch.Parse("""{"index":7,"type":"ok","f":"read"}"""u8);
        batch.DeliverAll();
        batch.Parse("""{"type":"ok","f":"write"}"""u8);
        batch.DeliverAll();

        Assert.That(log.Select(operation => (operation.Index, operation.Function)), Is.EqualTo(new[] { (7L, "read"), (1L, "write") }));
    }
}
