using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedWal;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Forge;

/// <summary>Writes a Pebble table block by block, right or wrong.</summary>
internal sealed class ForgedBlocks
{
    private readonly List<byte> _bytes = [];

    /// <summary>Eight bytes, and for each short entry three more than its key and value.</summary>
    public static byte[] Entries(params (string Key, byte[] Value)[] entries) =>
        [.. entries.SelectMany(entry => (byte[])[0, (byte)entry.Key.Length, (byte)entry.Value.Length, .. Utf8(entry.Key), .. entry.Value]), 0, 0, 0, 0, 1, 0, 0, 0];

    public static byte[] WithTrailer(byte[] content, byte compression) => [.. content, compression, .. Little(Crc32C.Mask(Crc32C.Update(0, [.. content, compression])))[..4]];

    /// <summary>A chunk of a log; types from 5 on belong to log 7.</summary>
    public static byte[] Chunk(byte type, byte[] content)
    {
        byte[] covered = [type, .. type < 5 ? [] : Hex("07000000"), .. new byte[type < 9 ? 0 : 8], .. content];
        return [.. Little(Crc32C.Mask(Crc32C.Update(0, covered)))[..4], .. Little((ulong)content.Length)[..2], .. covered];
    }

    /// <summary>Writes a block and gives its handle.</summary>
    public byte[] Add(byte[] content, byte compression = 0)
    {
        byte[] handle = [.. Varint((ulong)_bytes.Count), .. Varint((ulong)content.Length)];
        _bytes.AddRange(WithTrailer(content, compression));
        return handle;
    }

    /// <summary>The table, after an index of one block and a metaindex.</summary>
    public byte[] Finish(byte[] data, byte format = 2, params (string Name, byte[] Handle)[] meta) => Footer(Add(Entries(("z", data))), Add(Entries(meta)), format);

    public byte[] Footer(byte[] index, byte[] metaIndex, byte format = 2) =>
        [.. _bytes, 1, .. Changed(new byte[40], 0, [.. metaIndex, .. index]), format, 0, 0, 0, .. Hex("f09faab3f09faab3")];
}
