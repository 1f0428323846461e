using System.Text;
using System.Text.RegularExpressions;

namespace Elastickv.Node.Redis.Scripts;

/// <summary>
/// Scripts are written for Lua 5.1, in which <c>'n' .. 10 / 2</c> is <c>n5</c>; the embedded Lua 5.4 makes it
/// <c>n5.0</c>. So every <c>a .. b</c> becomes <c>a .. __join .. b</c>, which has the same precedence, and the
/// metamethod of <c>__join</c> in <see cref="ScriptPrelude"/> formats the numbers. Lua 5.1 also has no integers, so
/// decimal literals become floats.
/// </summary>
internal static partial class ScriptSource
{
    public static byte[] Adapt(ReadOnlySpan<byte> source) => Encoding.Latin1.GetBytes(
        Token().Replace(Encoding.Latin1.GetString(source), token => token.Value switch
        {
            ".." => " .. __join .. ",
            var digits when digits.All(char.IsAsciiDigit) => digits + ".0",
            var other => other,
        }));

    /// <summary>
    /// Matches Lua strings, comments, runs of dots, names and numbers. An unterminated token extends to the end,
    /// keeping the scan linear. Has no timeout, because replicas must agree.
    /// </summary>
    [GeneratedRegex(
        """(--)?\[(?<level>(?>=*))\[.*?(\]\k<level>\]|\z)|--[^\r\n]*|"(?>(\\.|[^"\\])*)"?|'(?>(\\.|[^'\\])*)'?|\.{2,}"""
            + @"|[A-Za-z_]\w*|0[xX]\w*|\.?[0-9][0-9.]*([eE][+-]?)?\w*",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Token();
}
