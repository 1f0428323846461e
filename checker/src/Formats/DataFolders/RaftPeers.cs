using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// Parses the member list in <c>etcd-raft-peers.bin</c>: "EKVP" ‖ BE4 version ‖ BE8 index ‖ BE4 count, then per member
/// BE8 id ‖ learner byte (from version 2) ‖ BE4 length ‖ raft id ‖ BE4 length ‖ address. Version 3 appends a byte and a
/// second list, of the bootstrap members.
/// </summary>
internal static class RaftPeers
{
    private const uint LearnerVersion = 2;
    private const uint SeedVersion = 3;
    private const int MaximumLength = 1 << 20;

    /// <summary>
    /// The maximum number of unparsed bytes after the member lists. Applies only to newer file versions declared in the
    /// format inventory.
    /// </summary>
    private const int MaxTrailingBytes = 256;

    /// <summary>Returns the members' raft ids, or none if the image has no readable member list.</summary>
    public static ImmutableArray<string> Of(DiskImage image)
    {
        foreach (var file in image.Files.Where(file => file.Name == DataPaths.Peers && file.Length <= MaximumLength))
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

    /// <summary>Checks whether the bytes are exactly one valid, non-empty member list.</summary>
    public static bool IsWhole(ReadOnlySpan<byte> bytes)
    {
        var cursor = new ByteCursor(bytes);
        var peers = ImmutableArray.CreateBuilder<string>();
        return TryBegin(ref cursor, out var version) && TryPeers(ref cursor, version, peers) && peers.Count > 0
            && (version < SeedVersion || (cursor.TryByte(out _) && TryPeers(ref cursor, version, peers)))
            && (cursor.IsEmpty || (version > SeedVersion && FindUnlisted(bytes) is null && cursor.Remaining <= MaxTrailingBytes));
    }

    /// <summary>
    /// Describes the member list's version if it is not in the format inventory; otherwise returns null.
    /// </summary>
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
        return cursor.TryTake(4, out var magic) && magic.SequenceEqual(Magics.Peers) && cursor.TryUInt32(out version)
            && cursor.TryUInt64(out _);
    }

    /// <summary>Reads a count-prefixed list of members. Returns false if it is truncated.</summary>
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
