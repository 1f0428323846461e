using Elastickv.Node.Consensus.Membership;
using Elastickv.Node.Snapshots;
using Elastickv.Node.Tests.Upstream;

namespace Elastickv.Node.Tests.Consensus.Membership;

public sealed class PeersFileTests
{
    [Test]
    public void An_upstream_peers_file_is_read_and_written_to_the_same_bytes()
    {
        var bytes = UpstreamFiles.Bytes(PeersFile.FileName);
        var peers = PeersFile.Decode(bytes);
        Assert.Multiple(() =>
        {
            Assert.That(peers.Peers.Select(peer => peer.RaftId), Is.EqualTo(new[] { "n1", "n3", "n2" }));
            Assert.That(peers.Peers[0].Address, Is.EqualTo("127.0.0.1:50051"));
            Assert.That(peers.Encode(), Is.EqualTo(bytes));
        });
    }

    [Test]
    public void Peers_round_trip_and_older_versions_are_read()
    {
        using var directory = new TemporaryDirectory();
        var peers = new PeersFile(9, [new PersistedPeer(1, "a", "host:1", false), new PersistedPeer(2, "b", "", true)]);
        Assert.That(PeersFile.Read(directory.Path), Is.Null);
        peers.Write(directory.Path);
        byte[] second = [.. "EKVP"u8, 0, 0, 0, 2, .. new byte[8], 0, 0, 0, 1, .. new byte[7], 1, 1, 0, 0, 0, 1, (byte)'a', 0, 0, 0, 0];
        byte[] first = [.. "EKVP"u8, 0, 0, 0, 1, .. new byte[8], 0, 0, 0, 1, .. new byte[7], 1, 0, 0, 0, 1, (byte)'a', 0, 0, 0, 0];
        Assert.Multiple(() =>
        {
            Assert.That(PeersFile.Read(directory.Path), Is.EqualTo(peers));
            Assert.That(PeersFile.Decode(second).Peers.Single(), Is.EqualTo(new PersistedPeer(1, "a", "", true)));
            Assert.That(PeersFile.Decode(first).Peers.Single(), Is.EqualTo(new PersistedPeer(1, "a", "", false)));
        });
    }

    [Test]
    public void A_peers_file_cut_anywhere_is_malformed()
    {
        var bytes = UpstreamFiles.Bytes(PeersFile.FileName);
        for (var length = 0; length < bytes.Length; length++)
            Assert.That(() => PeersFile.Decode(bytes.AsSpan(0, length)), Throws.TypeOf<SnapshotException>(), $"cut at {length}");
    }
}
