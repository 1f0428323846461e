using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class ChunkedListTests
{
    [Test]
    public void Items_are_found_by_index_and_in_chunks([Values(0, 1, 16, 17, 8192, 8193, 16385)] int count)
    {
        var list = new ChunkedList<int>();
        var items = Enumerable.Range(0, count).ToList();
        items.ForEach(item => list.Add(item));

        Assert.That(items.TrueForAll(item => list[item] == item), Is.True);
        Assert.That(Enumerable.Range(0, list.ChunkCount).SelectMany(chunk => list.Chunk(chunk).ToArray()).SequenceEqual(items), Is.True);
        Assert.That(() => list[count], Throws.TypeOf<ArgumentOutOfRangeException>());
    }
}
