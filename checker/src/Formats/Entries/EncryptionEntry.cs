using System.Buffers.Binary;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>A cleartext key-management entry of the Raft log (spec §6).</summary>
/// <param name="Purpose">The purpose it names, for rotations and cutovers.</param>
/// <param name="KeyId">The key it is about; for a bootstrap the storage key.</param>
/// <param name="Registrations">The writers it registers.</param>
internal sealed record EncryptionEntry(
    EncryptionEntryKind Kind,
    KeyPurpose Purpose,
    uint KeyId,
    ImmutableArray<Registration> Registrations)
{
    private const byte WireVersion = 1;

    /// <summary>
    /// The opcode of key operations (rotate, rewrap, retire and the two cutovers), and two of its subcodes.
    /// </summary>
    private const byte OperationTag = 5, Retire = 3, LastOperation = 5;

    /// <summary>The leading bytes of a key retirement entry, which the key id follows.</summary>
    internal static ReadOnlySpan<byte> RetirePrefix => [OperationTag, WireVersion, Retire];

    /// <summary>Checks whether a payload is a bootstrap or any key operation, whatever its version.</summary>
    internal static bool IsKeyChange(ReadOnlySpan<byte> payload) => payload is [4 or OperationTag, ..];

    /// <summary>
    /// Parses an entry's FSM payload. Returns null if it is malformed or not a supported key-management entry.
    /// </summary>
    public static EncryptionEntry? Parse(ReadOnlySpan<byte> payload)
    {
        var cursor = new ByteCursor(payload);
        if (!cursor.TryByte(out var opcode) || !cursor.TryByte(out var version) || version != WireVersion)
            return null;
        var entry = opcode switch
        {
            3 => ParseRegistration(ref cursor),
            4 => ParseBootstrap(ref cursor),
            OperationTag => ParseRotation(ref cursor),
            _ => null,
        };
        return cursor.IsEmpty ? entry : null;
    }

    /// <summary>
    /// Describes an unknown entry version or key operation, or returns null. The inventory cannot allow these, because
    /// new cryptography needs new checks.
    /// </summary>
    internal static Unlisted? FindUnlisted(ReadOnlySpan<byte> payload) => payload switch
    {
        [_, > WireVersion and var version, ..] => new($"encryption entry version {version}"),
        [OperationTag, WireVersion, (0 or > LastOperation) and var kind, ..] => new($"the key operation {kind:x2}"),
        _ => null,
    };

    /// <summary>The data keys that a bootstrap or a rotation carries.</summary>
    internal static List<WrappedKey> KeysOf(ReadOnlySpan<byte> payload)
    {
        // The number of bytes before each key's id, and between that id and the length-prefixed key.
        (int Before, int After, KeyPurpose Purpose)[] layout = Parse(payload) switch
        {
            { Kind: EncryptionEntryKind.Bootstrap } => [(2, 0, KeyPurpose.Storage), (0, 0, KeyPurpose.Raft)],
            { Kind: EncryptionEntryKind.Rotation } rotation => [(3, 1, rotation.Purpose)],
            _ => [],
        };
        var keys = new List<WrappedKey>();
        var cursor = new ByteCursor(payload);
        foreach (var (before, after, purpose) in layout)
        {
            if (cursor.TryTake(before, out _) && cursor.TryUInt32(out var id) && cursor.TryTake(after, out _)
                && cursor.TryUInt32(out var size) && cursor.TryTake((int)size, out var key))
                keys.Add(new WrappedKey(id, purpose, key.ToArray()));
        }

        return keys;
    }

    /// <summary>The id of the key that an entry retires; null for any other entry.</summary>
    internal static uint? FindRetiredKey(ReadOnlySpan<byte> payload) => payload.StartsWith(RetirePrefix)
        && BinaryPrimitives.TryReadUInt32BigEndian(payload[RetirePrefix.Length..], out var key)
            ? key
            : null;

    private static EncryptionEntry? ParseRegistration(ref ByteCursor cursor) => TryWriter(ref cursor) is { } writer
        ? new EncryptionEntry(EncryptionEntryKind.Registration, KeyPurpose.Unspecified, writer.KeyId, [writer])
        : null;

    private static EncryptionEntry? ParseBootstrap(ref ByteCursor cursor)
    {
        if (!cursor.TryUInt32(out var storage) || !TryWrapped(ref cursor) || !cursor.TryUInt32(out _) || !TryWrapped(ref cursor)
            || !cursor.TryUInt32(out var count))
        {
            return null;
        }

        var writers = ImmutableArray.CreateBuilder<Registration>();
        for (; count > 0; count--)
        {
            if (TryWriter(ref cursor) is not { } writer)
                return null;
            writers.Add(writer);
        }

        return new EncryptionEntry(EncryptionEntryKind.Bootstrap, KeyPurpose.Unspecified, storage, writers.ToImmutable());
    }

    private static EncryptionEntry? ParseRotation(ref ByteCursor cursor)
    {
        if (!cursor.TryByte(out var tag) || !cursor.TryUInt32(out var keyId) || !cursor.TryByte(out var purpose) || purpose is not (1 or 2)
            || !TryWrapped(ref cursor) || TryWriter(ref cursor) is not { } proposer)
        {
            return null;
        }

        EncryptionEntryKind? kind = tag switch
        {
            1 => EncryptionEntryKind.Rotation,
            4 => EncryptionEntryKind.EnableStorageEnvelope,
            5 => EncryptionEntryKind.EnableRaftEnvelope,
            _ => null,
        };
        return kind is { } known ? new EncryptionEntry(known, (KeyPurpose)purpose, keyId, [proposer]) : null;
    }

    private static Registration? TryWriter(ref ByteCursor cursor) =>
        cursor.TryUInt32(out var keyId) && cursor.TryUInt64(out var full) && cursor.TryUInt16(out var epoch)
            ? new Registration(keyId, full, epoch)
            : null;

    private static bool TryWrapped(ref ByteCursor cursor) =>
        cursor.TryUInt32(out var length) && length <= int.MaxValue && cursor.TryTake((int)length, out _);
}
