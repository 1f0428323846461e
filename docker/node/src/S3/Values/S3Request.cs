using System.Globalization;
using System.Text;
using System.Xml;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Elastickv.Node.S3.Values;

/// <summary>The parameters and body of an S3 request, decoded from an internal command.</summary>
/// <param name="parameters">A URL query string.</param>
internal sealed class S3Request(ReadOnlySpan<byte> parameters, ReadOnlyMemory<byte> body)
{
    private const int LongestKey = 1024, LongestType = 256;

    private readonly Dictionary<string, StringValues> _parameters = QueryHelpers.ParseQuery(Encoding.ASCII.GetString(parameters));

    public ReadOnlyMemory<byte> Body => body;

    public S3Dialect Dialect =>
        Text(S3Dialect.Parameter) == UpstreamS3Dialect.Instance.Name ? UpstreamS3Dialect.Instance : S3Dialect.Reference;

    public string Bucket => Required("bucket");

    /// <exception cref="S3Exception">It is too long.</exception>
    public string Key =>
        (Dialect.AllowsEmptyKey ? Text("key") : Required("key")) is var key
            && Encoding.UTF8.GetByteCount(key) <= LongestKey
            ? key
            : throw new S3Exception(400, "KeyTooLongError", "Your key is too long");

    public string UploadId => Required("uploadId");

    /// <exception cref="S3Exception">It is too long or not printable ASCII.</exception>
    public string ContentType =>
        Text("content-type") is var type && type.Length <= LongestType && type.All(letter => letter is >= ' ' and <= '~') ? type : throw S3Exception.Invalid("the content type is none");

    public static byte[] Encode(IEnumerable<KeyValuePair<string, StringValues>> parameters) => Encoding.ASCII.GetBytes(QueryString.Create(parameters).Value!);

    /// <summary>Returns a parameter, or an empty string if absent.</summary>
    /// <exception cref="S3Exception">The value has a character that XML cannot represent.</exception>
    public string Text(string name)
    {
        if (!_parameters.TryGetValue(name, out StringValues value))
            return "";
        try
        {
            return XmlConvert.VerifyXmlChars(value.ToString());
        }
        catch (XmlException)
        {
            throw S3Exception.Invalid($"{name} has a letter that XML cannot hold");
        }
    }

    /// <exception cref="S3Exception">It is no number, or beyond the limits.</exception>
    public int Number(string name, int least, int most, int? otherwise = null)
    {
        string text = Text(name);
        if (text.Length == 0 && otherwise is { } usual)
            return usual;
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int number) && number >= least && number <= most
            ? number
            : throw S3Exception.Invalid($"{name} must be a number from {least} to {most}");
    }

    private string Required(string name) => Text(name) is { Length: > 0 } text ? text : throw S3Exception.Invalid($"{name} is missing");
}
