using Elastickv.Jepsen.Harness.Clusters.Local;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Local;

[TestFixture]
internal sealed class HeldFileTests
{
    [Test]
    public async Task A_reader_waits_and_then_reads_what_it_had_opened()
    {
        using var folder = new TestFolder();
        var path = folder.At("keys.json");
        using var first = HeldFile.Install(path, "first"u8);
        Assert.That(first.IsWanted, Is.False);

        var reading = Task.Run(() => File.ReadAllText(path));
        Assert.That(() => first.IsWanted, Is.True.After(60_000, 10));
        using var second = HeldFile.Install(path, "second"u8);
        Assert.That(reading.IsCompleted, Is.False);
        first.Dispose();

        Assert.That((await reading, second.IsWanted), Is.EqualTo(("first", false)));
    }
}
