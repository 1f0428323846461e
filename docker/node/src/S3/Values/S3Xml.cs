using System.Globalization;
using System.Text;
using System.Xml;
using System.Xml.Linq;

namespace Elastickv.Node.S3.Values;

internal static class S3Xml
{
    private static readonly XNamespace Namespace = "http://s3.amazonaws.com/doc/2006-03-01/";

    public static XElement Element(string name, params ReadOnlySpan<object?> content) => new(Namespace + name, content.ToArray());

    public static byte[] Bytes(XElement root) => Encoding.UTF8.GetBytes($"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{root.ToString(SaveOptions.DisableFormatting)}");

    public static string Time(long unixMilliseconds) =>
        DateTimeOffset.FromUnixTimeMilliseconds(unixMilliseconds).ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);

    /// <exception cref="S3Exception">The XML is malformed or has another root.</exception>
    public static XElement Parse(ReadOnlyMemory<byte> text, string root)
    {
        try
        {
            using var reader = XmlReader.Create(new MemoryStream(text.ToArray()));
            XElement element = XElement.Load(reader);
            return element.Name.LocalName == root ? element : throw S3Exception.Malformed();
        }
        catch (XmlException)
        {
            throw S3Exception.Malformed();
        }
    }

    /// <summary>Returns the text of the named child element, ignoring namespaces; null if absent.</summary>
    public static string? Text(XElement parent, string name) => parent.Elements().FirstOrDefault(child => child.Name.LocalName == name)?.Value;
}
