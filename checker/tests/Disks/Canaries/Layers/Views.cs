using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>What a decoder makes of a text. Each character of these strings is a byte.</summary>
internal sealed class Views : IViewSink
{
    /// <summary>As short as a value may be.</summary>
    public const string Sixteen = "ABCDEFGHIJKLMNOP";

    private readonly List<(string Name, int Offset, string Text)> _taken = [];

    public static List<(string Name, int Offset, string Text)> Of(Action<ReadOnlySpan<byte>, IViewSink> decode, string text)
    {
        var views = new Views();
        decode(Bytes(text), views);
        return views._taken;
    }

    /// <summary>Those of one encoding.</summary>
    public static List<(int Offset, string Text)> Of(Action<ReadOnlySpan<byte>, IViewSink> decode, string text, string name) =>
        [.. Of(decode, text).Where(view => view.Name == name).Select(view => (view.Offset, view.Text))];

    public static byte[] Bytes(string text) => Encoding.Latin1.GetBytes(text);

    public static string Text(ReadOnlySpan<byte> bytes) => Encoding.Latin1.GetString(bytes);

    public static string Repeat(string text, int times) => string.Concat(Enumerable.Repeat(text, times));

    public void Take(ReadOnlySpan<byte> view, int offset, string encoding) => _taken.Add((encoding, offset, Text(view)));
}
