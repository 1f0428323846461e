using System.IO.Compression;
using System.Net;
using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Disks.Canaries;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>Values as log and export formats quote them, also with one encoding inside another.</summary>
internal sealed class QuotedLeakTests
{
    /// <summary>None of these looks random, so only the whole value counts.</summary>
    private static readonly string[] Values =
    [
        """{"kqzw":"mxptrbua","hfye":"cnsgwdko","vjr":"tbqeuzxa"}""",
        "'it's <a> \"quoted\" & $(odd) `text`, with\\ = signs\"",
        "zwölf \"Boxkämpfer\" jagen 'Viktor' für 5 € <quer> & 😀",
    ];

    private static readonly Dictionary<string, Func<string, string>> Formats = new()
    {
        ["CSV"] = text => $"7,slow,\"{text.Replace("\"", "\"\"")}\"\n",
        ["SQL"] = text => $"INSERT INTO kv VALUES ('k','{text.Replace("'", "''")}');\n",
        ["MySQL"] = text => $"('{text.Replace("\\", "\\\\").Replace("'", "\\'").Replace("\"", "\\\"").Replace("\n", "\\n")}')",
        ["JSON"] = text => JsonSerializer.Serialize(new { msg = text }),
        ["logfmt"] = text => $"level=info msg=\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"").Replace("\n", "\\n")}\"",
        ["shell"] = text => $"+ put '{text.Replace("'", "'\\''")}'",
        ["shlex"] = text => $"+ put '{text.Replace("'", "'\"'\"'")}'",
        ["printf %q"] = text => string.Concat(text.Select(c => c < 0x7F && !char.IsLetterOrDigit(c) ? $"\\{c}" : $"{c}")),
        ["HTML"] = text => $"<td>{WebUtility.HtmlEncode(text)}</td>",
        ["XML"] = text => $"<v a='{System.Security.SecurityElement.Escape(text)}'/>",
        ["URL"] = text => $"GET /?v={WebUtility.UrlEncode(text)}",
        ["base64"] = text => Convert.ToBase64String(Encoding.UTF8.GetBytes(text)),
    };

    private static IEnumerable<string> Names => Formats.Keys;

    [Test]
    public void A_quoted_value_is_found([ValueSource(nameof(Names))] string format, [Range(0, 2)] int value) =>
        Assert.That(IsFound(Formats[format](Values[value]), Values[value]));

    [Test]
    public void A_value_is_found_in_one_format_inside_another([ValueSource(nameof(Names))] string outer, [Range(0, 1)] int value) =>
        Assert.That(Names.Where(inner => !IsFound(Formats[outer](Formats[inner](Values[value])), Values[value])), Is.Empty);

    [Test]
    public void A_dump_is_found_inside_any_format([ValueSource(nameof(Names))] string outer)
    {
        var dump = Encoding.ASCII.GetString(Dumps.Hexdump(Encoding.UTF8.GetBytes(Values[0])));

        Assert.That(IsFound(Formats[outer](dump), Values[0]));
    }

    [Test]
    public void A_dump_is_found_with_a_prefix_on_every_line([Values("    ", "2026/11/22 10:16:21.000123 n1: ")] string prefix)
    {
        var dump = Encoding.ASCII.GetString(Dumps.Xxd(Encoding.UTF8.GetBytes(Values[0])));

        Assert.That(IsFound(prefix + dump.Replace("\n", "\n" + prefix), Values[0]));
    }

    [Test]
    public void Words_joined_by_plus_signs_are_found() =>
        Assert.That(IsFound("v=quick+brown+foxes+jump+over+lazy+dogs&k=1", "quick brown foxes jump over lazy dogs"));

    [TestCase(@"\ud83d\ude00", "😀")]
    [TestCase(@"\u{1f600}", "😀")]
    [TestCase(@"\udcc3\udca9", "é")]
    [TestCase(@"\0\Z\e", "\0\u001a\u001b")]
    public void Escapes_of_other_languages_are_undone(string escape, string plain) =>
        Assert.That(IsFound($"msg=\"some quick words{escape} and further text\"", $"some quick words{plain} and further text"));

    [Test]
    public void Empty_strings_and_a_bare_ampersand_are_not_decoded() =>
        Assert.That(Views.Of(Checker.Disks.Canaries.Layers.QuotedText.Decode, "{\"a\":\"\",\"b\":[\"\"]} k='' x&y; &#65;"), Is.Empty);

    [Test]
    public void A_value_at_the_end_of_long_encoded_gzip_is_found(
        [Values("base64", "lines", "lines in JSON", "hex", "in gzip")] string form)
    {
        var packed = Gzip([.. Encoding.ASCII.GetBytes(Convert.ToHexString(Scans.Noise(2 * SegmentScanner.BufferSize))), .. Scans.Late]);
        var lines = Convert.ToBase64String(packed, Base64FormattingOptions.InsertLineBreaks);
        var file = Encoding.ASCII.GetBytes("dump: " + form switch
        {
            "lines" => lines,
            "lines in JSON" => JsonSerializer.Serialize(lines),
            "hex" => Convert.ToHexString(packed),
            _ => Convert.ToBase64String(packed),
        });

        Assert.That(Scans.Of(form == "in gzip" ? Gzip(file) : file).Select(found => found.Message), Has.One.Contains("gzip stream inside"));
    }

    [Test]
    public void Many_short_streams_in_a_long_log_leave_nothing_unsearched()
    {
        var lines = Enumerable.Range(0, 500).Select(seed => $"blob={Convert.ToBase64String(Gzip(Scans.Noise(900, seed)))}\n");

        Assert.That(Scans.Of(Encoding.ASCII.GetBytes(string.Concat(lines))), Is.Empty);
    }

    private static bool IsFound(string log, string value) =>
        Scans.Of(Encoding.UTF8.GetBytes(log), Scans.Written(Encoding.UTF8.GetBytes(value)))
            .Exists(found => found.Message.Contains("is in cleartext", StringComparison.Ordinal));

    private static byte[] Gzip(byte[] plain)
    {
        var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal))
            gzip.Write(plain);
        return packed.ToArray();
    }
}
