using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Inventories;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// The members of the group as a node keeps them in <c>etcd-raft-peers.bin</c>: "EKVP" ‖ BE4 version ‖ BE8 index ‖ BE4 count, then of each BE8 id ‖ learner, a
/// byte from version 2 on ‖ BE4 length ‖ raft id ‖ BE4 length ‖ address. From version 3 on a byte follows, and count and members once more: those that the node was told to begin with.
/// </summary>
internal static class RaftPeers
{
    /// <summary>The file's name.</summary>
    public const string FileName = "etcd-raft-peers.bin";
    private const uint LearnerVersion = 2;
    private const uint SeedVersion = 3;
    private const int MaximumLength = 1 << 20;

    /// <summary>How many bytes a later version that a project has listed may add at the end.</summary>
    private const int MostAdded = 256;

    /// <summary>The raft ids of the members; empty when the image does not say.</summary>
    public static ImmutableArray<string> Of(DiskImage image)
    {
        foreach (var file in image.Files.Where(file => file.Name == FileName && file.Length <= MaximumLength))
        {
            try
            {
                using var stream = file.Open();
                var bytes = new byte[file.Length];
                return Parse(bytes.AsSpan(0, stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false)));
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                return [];
            }
        }

        return [];
    }

    /// <summary>Whether a file is such a list from its first byte to its last.</summary>
    public static bool IsWhole(ReadOnlySpan<byte> bytes)
    {
        var cursor = new ByteCursor(bytes);
        var peers = ImmutableArray.CreateBuilder<string>();
        return TryBegin(ref cursor, out var version) && TryPeers(ref cursor, version, peers) && peers.Count > 0
            && (version < SeedVersion || (cursor.TryByte(out _) && TryPeers(ref cursor, version, peers)))
            && (cursor.IsEmpty || (version > SeedVersion && FindUnlisted(bytes) is null && cursor.Left <= MostAdded));
    }

    /// <summary>The version of such a list, if the inventory lacks it.</summary>
    public static Unlisted? FindUnlisted(ReadOnlySpan<byte> bytes)
    {
        var cursor = new ByteCursor(bytes);
        return TryBegin(ref cursor, out var version) && Versions.Find(Versions.Peers, (int)version) is null
            ? new Unlisted($"member list version {version}", Versions.Suggest(Versions.Peers, (int)version))
            : null;
    }

    private static ImmutableArray<string> Parse(ReadOnlySpan<byte> bytes)
    {
        var cursor = new ByteCursor(bytes);
        var peers = ImmutableArray.CreateBuilder<string>();
        if (TryBegin(ref cursor, out var version))
            TryPeers(ref cursor, version, peers);
        return peers.ToImmutable();
    }

    private static bool TryBegin(ref ByteCursor cursor, out uint version)
    {
        version = 0;
        return cursor.TryTake(4, out var magic) && magic.SequenceEqual("EKVP"u8) && cursor.TryUInt32(out version) && cursor.TryUInt64(out _);
    }

    /// <summary>Reads a count and as many members, as far as they are there.</summary>
    private static bool TryPeers(ref ByteCursor cursor, uint version, ImmutableArray<string>.Builder peers)
    {
        if (!cursor.TryUInt32(out var count))
            return false;
        for (; count > 0 && cursor.TryUInt64(out _) && (version < LearnerVersion || cursor.TryByte(out _)) && TryText(ref cursor, out var name) && TryText(ref cursor, out _); count--)
            peers.Add(Encoding.UTF8.GetString(name));
        return count == 0;
    }

    private static bool TryText(ref ByteCursor cursor, out ReadOnlySpan<byte> text)
    {
        text = default;
        return cursor.TryUInt32(out var length) && length <= MaximumLength && cursor.TryTake((int)length, out text);
    }
}
