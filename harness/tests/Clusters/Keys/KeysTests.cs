using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Keys;

internal sealed class KeysTests
{
    private static readonly byte[] Kek = RandomNumberGenerator.GetBytes(32);

    // FNV-1a test vectors; "a" is from the definition's own table.
    [TestCase("", 0UL)]
    [TestCase("a", 0xaf63dc4c8601ec8cUL)]
    [TestCase("foobar", 0x85944171f73967e8UL)]
    // As an upstream cluster registered it.
    [TestCase("n1", 0x08b37b07b558d4c0UL)]
    public void The_full_node_id_is_FNV_1a_of_the_raft_id(string raftId, ulong expected) =>
        Assert.That(FullNodeId.Of(raftId), Is.EqualTo(expected));

    [Test]
    public void A_data_key_is_random_opens_under_its_kek_only_and_never_has_id_0()
    {
        var (first, second) = (DataKey.Create(1, Kek), DataKey.Create(2, Kek));
        Assert.That(KeyWrap.Unwrap(Kek, first.Wrapped.Span), Has.Length.EqualTo(32).And.Not.EqualTo(KeyWrap.Unwrap(Kek, second.Wrapped.Span)));
        Assert.That(KeyWrap.Unwrap(RandomNumberGenerator.GetBytes(32), first.Wrapped.Span), Is.Null);
        Assert.Throws<ArgumentOutOfRangeException>(() => DataKey.Create(0, Kek));
    }

    [Test]
    public void The_kek_file_holds_32_bytes_for_its_owner_only_and_is_never_overwritten()
    {
        using var folder = new TestFolder();
        var path = folder.At("kek");
        var kek = KekFile.Create(path);
        Assert.That(File.ReadAllBytes(path), Is.EqualTo(kek).And.Length.EqualTo(32));
        Assert.That(File.GetUnixFileMode(path), Is.EqualTo(UnixFileMode.UserRead | UnixFileMode.UserWrite));
        Assert.Throws<IOException>(() => KekFile.Create(path));
    }
}
