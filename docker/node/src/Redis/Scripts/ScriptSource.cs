using System.Text;
using System.Text.RegularExpressions;

namespace Elastickv.Node.Redis.Scripts;

/// <summary>
/// Scripts are written for Lua 5.1, in which <c>'n' .. 10 / 2</c> is <c>n5</c>; the embedded Lua 5.4 makes it
/// <c>n5.0</c>. So every <c>a .. b</c> becomes <c>a .. __join .. b</c>, which has the same precedence, and the
/// metamethod of <c>__join</c> in <see cref="ScriptPrelude"/> formats the numbers.
/// </summary>
internal static partial class ScriptSource
{
    public static byte[] Adapt(ReadOnlySpan<byte> source) => Encoding.Latin1.GetBytes(
        Token().Replace(Encoding.Latin1.GetString(source), token =>
            token.Value == ".." ? " .. __join .. " : token.Value));

    /// <summary>
    /// Long strings and comments, short ones, and runs of dots. An unterminated token extends to the end, which keeps
    /// the scan linear. There is no timeout, because every replica must get the same result.
    /// </summary>
    [GeneratedRegex(
        """(--)?\[(?<level>(?>=*))\[.*?(\]\k<level>\]|\z)|--[^\r\n]*|"(?>(\\.|[^"\\])*)"?|'(?>(\\.|[^'\\])*)'?|\.{2,}""",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Token();
}
