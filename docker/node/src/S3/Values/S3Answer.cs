using System.Buffers;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Xml.Linq;

namespace Elastickv.Node.S3.Values;

/// <summary>
/// An S3 HTTP response. Serialized between nodes as a status line, header lines, a blank line and the body.
/// </summary>
/// <param name="Headers">The headers, without Content-Length.</param>
/// <param name="Body">The body; HEAD sends only its length.</param>
internal sealed record S3Answer(int Status, ImmutableArray<KeyValuePair<string, string>> Headers, ReadOnlyMemory<byte> Body)
{
    private const string ContentType = "Content-Type";

    public static S3Answer Nothing { get; } = new(204, [], default);

    public static S3Answer Empty { get; } = new(200, [], default);

    public static S3Answer Of(XElement body, int status = 200) => new(status, [new(ContentType, "application/xml")], S3Xml.Bytes(body));

    /// <summary>Builds an XML error response, which has no namespace.</summary>
    public static S3Answer Of(S3Exception error) =>
        new(error.Status, [new(ContentType, "application/xml")], S3Xml.Bytes(new XElement("Error", new XElement("Code", error.Code), new XElement("Message", error.Message))));

    public static S3Answer Decode(ReadOnlyMemory<byte> bytes)
    {
        int end = bytes.Span.IndexOf("\n\n"u8);
        string[] lines = Encoding.UTF8.GetString(bytes.Span[..end]).Split('\n');
        return new S3Answer(int.Parse(lines[0], CultureInfo.InvariantCulture), [.. lines[1..].Select(Header)], bytes[(end + 2)..]);
    }

    public ReadOnlySpan<byte> Encode()
    {
        var target = new ArrayBufferWriter<byte>(Body.Length + 256);
        Encoding.UTF8.GetBytes(Status.ToString(CultureInfo.InvariantCulture), target);
        foreach ((string name, string value) in Headers)
            Encoding.UTF8.GetBytes($"\n{name}:{value}", target);
        target.Write("\n\n"u8);
        target.Write(Body.Span);
        return target.WrittenSpan;
    }

    private static KeyValuePair<string, string> Header(string line)
    {
        int colon = line.IndexOf(':', StringComparison.Ordinal);
        return new KeyValuePair<string, string>(line[..colon], line[(colon + 1)..]);
    }
}
