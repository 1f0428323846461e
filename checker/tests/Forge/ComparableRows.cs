using System.Security.Cryptography;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Forge;

/// <summary>Rows and snapshots with the keys of MVCC v2, written from the specification a second time.</summary>
internal static class ComparableRows
{
    public const string Marker = "ELASTICKV-MVCC-FORMAT";
    public const string Format = """{"path":"","format":"elastickv.mvcc.memcomparable.v2","rows":0}""";

    public static byte[] Key(string name, ulong version) => [1, .. Utf8(name), 0, 1, .. Big(~version)];

    public static byte[] Key(string name) => [0, .. Utf8(name)];

    public static ForgedRow Applied(ulong index) => new(Key("_meta_applied_index"), Little(index));

    public static ForgedRow Clear(byte[] key, string body) => new(key, [0, .. Little(0), .. Utf8(body)]);

    public static ForgedRow Tombstone(byte[] key, string body) => new(key, [1, .. Little(0), .. Utf8(body)]);

    /// <summary>A row under key 1, whose envelope is bound to <paramref name="bound"/>.</summary>
    public static ForgedRow Sealed(byte[] key, byte[] bound)
    {
        byte[] header = [2, .. Little(0)], nonce = Sealer.Nonce(Sketch.Id("n1"), 1, 1);
        var envelope = Sealer.Envelope(Sketch.Key(1), 1, nonce, [7], [1, 0, .. Big(1u), .. header, .. bound]);
        return new(key, [.. header, .. envelope]);
    }

    /// <summary>A snapshot without its checksum, whose header has a checkpoint and no raft cutover.</summary>
    public static byte[] Snapshot(params ForgedRow[] rows)
    {
        byte[] body = [.. Little(9), .. rows.SelectMany(row => Field(row.Key).Concat(Field(row.Value))), .. Little(0)];
        return
        [
            .. "EKVTHLC2"u8, 0, 64, .. Big(17UL), .. Big(0UL), .. "EKVENCP1"u8, .. new byte[40],
            .. "EKVPBBL2"u8, .. body, .. SHA256.HashData(body),
        ];

        static byte[] Field(byte[] bytes) => [.. Little((ulong)bytes.Length), .. bytes];
    }
}
