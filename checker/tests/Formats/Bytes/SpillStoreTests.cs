using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

internal sealed class SpillStoreTests
{
    [Test]
    public void Bytes_are_taken_in_the_order_they_were_added()
    {
        using var store = new SpillStore();
        var two = new byte[2];
        store.Add("abcde"u8);
        Assert.That((store.Take(two), TextOf(two), store.Length), Is.EqualTo((2, "ab", 3L)));
        store.Add("f"u8);
        Assert.That((store.Read(1, two), TextOf(two), store.Length), Is.EqualTo((2, "de", 4L)));
        Assert.That((store.Take(two), store.Take(two), TextOf(two), store.Take(two), store.Length), Is.EqualTo((2, 2, "ef", 0, 0L)));
        store.Add("gh"u8);
        Assert.That((store.Take(two), TextOf(two)), Is.EqualTo((2, "gh")));
    }

    [Test]
    public void No_bytes_are_lost_when_the_store_spills_to_disk()
    {
        using var store = new SpillStore();
        var two = new byte[2];
        store.Add("ab"u8);
        store.Add(new byte[16 << 20]);
        store.Add("yz"u8);
        Assert.That((store.Take(two), TextOf(two)), Is.EqualTo((2, "ab")));
        Assert.That((store.Read(16 << 20, two), TextOf(two)), Is.EqualTo((2, "yz")));
    }
}
