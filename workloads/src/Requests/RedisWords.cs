using System.Text;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>
/// Parses and quotes commands in <c>redis-cli</c> syntax. Parsed arguments hold one character per byte.
/// </summary>
internal static partial class RedisWords
{
    /// <summary>
    /// Matches quoted strings and escapes. A closing single quote must end a word, so that apostrophes stay literal.
    /// </summary>
    [GeneratedRegex(
        """ "(?>(\\.|[^"\\])*)" | \\. | '(?<text>(?>(\\'|[^'])*))'(?=\s|$) """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Quoted { get; }

    /// <summary>Converts a command line's single-quoted arguments to double-quoted ones.</summary>
    public static string UseDoubleQuotes(string line) => Quoted.Replace(line, match =>
        match.Groups["text"] is { Success: true, Value: var text }
            ? $"\"{string.Concat(text.Replace("\\'", "'", StringComparison.Ordinal).Select(EscapeQuote))}\""
            : match.Value);

    /// <summary>Escapes bytes so that they parse the same inside and outside double quotes.</summary>
    public static string Embed(byte[] bytes) => bytes is []
        ? "\"\""
        : string.Concat(
            bytes.Select(one => (char)one is ' ' or '\'' ? $"\\x{one:x2}" : RedisQuoting.Escape((char)one)));

    /// <exception cref="FormatException">A quote or an escape is incomplete.</exception>
    public static List<string> Split(string line)
    {
        var text = Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(UseDoubleQuotes(line)));
        var (words, isQuoted) = (new List<StringBuilder>(), false);
        StringBuilder? word = null;
        for (var at = 0; at < text.Length; at++)
        {
            if (text[at] == ' ' && !isQuoted)
            {
                word = null;
                continue;
            }

            if (word is null && text[at] == '\'')
                throw new FormatException("a quote is not closed: end the word with the second '");
            if (word is null)
                words.Add(word = new StringBuilder());
            if (text[at] == '"')
                isQuoted = !isQuoted;
            else
                word.Append(text[at] == '\\' ? ReadEscape(text, ref at) : text[at]);
        }

        return isQuoted
            ? throw new FormatException("a quote is not closed: add the second \"")
            : words.ConvertAll(one => one.ToString());
    }

    public static string Quote(string word) => RedisQuoting.Quote(word);

    public static List<string> List(Request request) => [request.Operation, .. Split(request.Arguments)];

    public static RespCommand Encode(List<string> words) =>
        new([.. words.Select(word => new ReadOnlyMemory<byte>(Encoding.Latin1.GetBytes(word)))]);

    /// <summary>
    /// Converts a group of requests to Redis commands, wrapped in MULTI/EXEC or EVAL if required. Arguments that
    /// contain the namespace become the script's keys.
    /// </summary>
    public static List<List<string>> Wrap(List<Request> group, string space)
    {
        var commands = group.ConvertAll(List);
        if (group[0].Inside != Request.Script)
            return group[0].Inside is null ? commands : [[Request.Multi], .. commands, ["EXEC"]];
        var (calls, words) = (new List<string>(), new List<string>());
        foreach (var command in commands)
        {
            calls.Add($"redis.pcall(unpack(ARGV,{words.Count + 1},{words.Count + command.Count}))");
            words.AddRange(command);
        }

        var keys = words.Where(word => word.Contains(space, StringComparison.Ordinal)).Distinct().ToList();
        return [[Request.Script, $"return {{{string.Join(',', calls)}}}", $"{keys.Count}", .. keys, .. words]];
    }

    private static string EscapeQuote(char letter) => letter is '"' or '\\' ? $"\\{letter}" : $"{letter}";

    private static char ReadEscape(string text, ref int at)
    {
        switch (text.AsSpan(++at))
        {
            case ['"' or '\'' or '\\', ..]:
                return text[at];
            case [var letter, ..] when "nrtba".IndexOf(letter, StringComparison.Ordinal) is >= 0 and var known:
                return "\n\r\t\b\a"[known];
            case ['x', var high, var low, ..] when char.IsAsciiHexDigit(high) && char.IsAsciiHexDigit(low):
                at += 2;
                return (char)Convert.FromHexString($"{high}{low}")[0];
            default:
                throw new FormatException("an escape is unknown: write \\\", \\\\, \\n or a byte such as \\x0a");
        }
    }
}
