using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.DataFolders;

internal sealed class RaftPeersTests
{
    [Test]
    public void A_peer_list_of_any_version_is_intact_only_when_unmodified([Range(1u, 3u)] uint version)
    {
        var list = Peers(version, "n1", "n2");

        Assert.That(Listed(RaftPeers.Of(ImageOf(FileOf([1]), FileOf(list, DataPaths.Peers)))), Is.EqualTo("n1 n2"));
        Assert.That(RaftPeers.IsWhole(list), Is.True);
        Assert.That(Beginnings(list).Concat([[.. list, 0], Changed(list, 0, 0), Peers(version)]).Where(other => RaftPeers.IsWhole(other)), Is.Empty);
    }

    [Test]
    public void Members_are_named_as_far_as_they_can_be_read()
    {
        Assert.That(
            Listed(RaftPeers.Of(ImageOf(FileOf(Peers(2, "n1", "n2")[..^1], DataPaths.Peers)))), Is.EqualTo("n1"));
        Assert.That(RaftPeers.Of(ImageOf(Unreadable(DataPaths.Peers))), Is.Empty);
    }

    [TestCase(1 << 20, ExpectedResult = "n1")]
    [TestCase((1 << 20) + 1, ExpectedResult = "")]
    public string A_list_has_up_to_a_mebibyte_and_may_have_shrunk_since_it_was_seen(int length) =>
        Listed(RaftPeers.Of(ImageOf(FileOf(Peers(2, "n1"), DataPaths.Peers) with { Length = length })));

    private static byte[] Peers(uint version, params string[] names) =>
        [.. "EKVP"u8, .. Big(version), .. Big(9UL), .. Members(version, names), .. version < 3 ? [] : (byte[])[1, .. Members(version, "seed")]];

    private static byte[] Members(uint version, params string[] names) =>
    [
        .. Big((uint)names.Length),
        .. names.SelectMany(name => (byte[])[.. Big(7UL), .. new byte[version < 2 ? 0 : 1], .. Big((uint)name.Length), .. Utf8(name), .. Big(3u), .. "h:1"u8]),
    ];
}
