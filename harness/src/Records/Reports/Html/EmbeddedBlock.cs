using System.IO.Compression;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// Embeds binary data in an HTML <c>script</c> element as base64-encoded raw deflate (RFC 1951), which browsers can
/// decompress natively.
/// </summary>
internal static class EmbeddedBlock
{
    /// <summary>The encoding chunk size, a multiple of 3 so that base64 chunks can be concatenated.</summary>
    private const int Piece = 3 * 65536;

    public static void Write(TextWriter page, string id, Action<Stream> write)
    {
        using var packed = new MemoryStream();
        using (var deflate = new DeflateStream(packed, CompressionLevel.Optimal, leaveOpen: true))
            write(deflate);
        page.Write($"<script type=\"text/plain\" id=\"{id}\">");
        var bytes = packed.GetBuffer().AsSpan(0, (int)packed.Length);
        for (var at = 0; at < bytes.Length; at += Piece)
            page.Write(Convert.ToBase64String(bytes.Slice(at, Math.Min(Piece, bytes.Length - at))));
        page.Write("</script>\n");
    }
}
