using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Tests.Records.Store;

internal class HistoryCompressionTests
{
    [Test]
    public void A_compressed_history_is_read_whole_and_so_are_its_copies()
    {
        using var root = TemporaryFolder.Create("test");
        var folder = new RunStore(root.Path).Create("run", DateTimeOffset.UnixEpoch);
        var operation = new Operation { Index = 0, Time = 1, Process = 0, Type = OperationType.Invoke, Function = "read" };
        using (var writer = HistoryWriter.Create(folder.History))
            writer.Append(operation);
        var copies = Directory.CreateDirectory(Path.GetDirectoryName(folder.HistoryOf("registers"))!).FullName;
        File.Copy(folder.History, folder.HistoryOf("registers"));

        HistoryCompression.Apply(folder);
        HistoryCompression.Apply(folder);

        Assert.That(Directory.GetFiles(folder.Root, "history*").Select(Path.GetFileName), Is.EqualTo(new[] { "history.jsonl.gz" }));
        Assert.That(HistoryReader.ReadFile(folder.History).History, Is.EqualTo(new[] { operation }));
        var copy = Directory.GetFiles(copies).Single();
        Assert.That(copy, Does.EndWith("registers.jsonl.gz"));
        Assert.That(HistoryReader.ReadFile(copy).History, Is.EqualTo(new[] { operation }));
    }
}
