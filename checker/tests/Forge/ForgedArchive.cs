using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Forge;

/// <summary>Writes the members of a tar archive by hand.</summary>
internal static class ForgedArchive
{
    public static MemoryStream Of(params byte[][] members) => new([.. members.SelectMany(member => member), .. new byte[1024]]);

    /// <summary>A header with more fields, each at its offset, and the content filled up to whole blocks.</summary>
    public static byte[] Member(char type, string name, string content = "", params (int At, string Text)[] fields)
    {
        var header = new byte[512];
        (int, string)[] all = [(0, name), (100, "0100640"), (124, Convert.ToString(content.Length, 8)), (148, "        "), (156, $"{type}"), .. fields];
        foreach (var (at, text) in all)
            Utf8(text).CopyTo(header, at);
        Utf8(Convert.ToString(header.Sum(value => value), 8).PadLeft(6, '0') + "\0").CopyTo(header, 148);
        return [.. header, .. Utf8(content), .. new byte[-content.Length & 511]];
    }

    /// <summary>An extended header of <c>name=value</c> records with spaces between them.</summary>
    public static byte[] Pax(string records, char type = 'x') =>
        Member(type, "pax", string.Concat(records.Split(' ').Select(record => $"{record.Length + 5:d3} {record}\n")));
}
