using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>
/// Go's protobuf library varies the spaces in its texts by a hash of the binary, so that builds of the same source
/// differ. A plain or a no-break space follows <c>proto:</c>, and one or two spaces separate the fields of a message.
/// </summary>
internal static partial class ProtobufSpaces
{
    /// <summary>A no-break space: decoded as UTF-8 or Latin-1, or escaped in a quoted string.</summary>
    private const string NoBreak = @"\u00c2?\u00a0|\\+u00[aA]0";

    [GeneratedRegex($@"(?<=:)(?:{NoBreak})|(?<=\S)  (?=\w+:\S)", RegexOptions.None, 60_000)]
    private static partial Regex Varying { get; }

    [GeneratedRegex($@"(?<=proto:)(?:\\? |{NoBreak})", RegexOptions.None, 60_000)]
    private static partial Regex InPattern { get; }

    public static string Normalize(string error) => Varying.Replace(error, " ");

    /// <summary>Makes a regular expression that was written for one build's error match that of any build.</summary>
    public static string Widen(string pattern) => InPattern.Replace(pattern, $"(?: |{NoBreak})");
}
