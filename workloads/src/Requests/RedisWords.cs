using System.Text;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Commands as <c>redis-cli</c> spells them. A word holds one character for each byte.</summary>
internal static class RedisWords
{
    /// <exception cref="FormatException">A quote or an escape is incomplete.</exception>
    public static List<string> Split(string line)
    {
        var text = Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(line));
        var (words, isQuoted) = (new List<StringBuilder>(), false);
        StringBuilder? word = null;
        for (var at = 0; at < text.Length; at++)
        {
            if (text[at] == ' ' && !isQuoted)
            {
                word = null;
                continue;
            }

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

    public static string Quote(string word) =>
        word.Length > 0 && word.All(letter => letter is > ' ' and <= '~' and not ('"' or '\'' or '\\'))
            ? word
            : $"\"{string.Concat(word.Select(Escape))}\"";

    public static List<string> List(Request request) => [request.Operation, .. Split(request.Arguments)];

    /// <summary>The commands that carry one group of requests. Keys are the words with the namespace.</summary>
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

    private static string Escape(char letter) => letter switch
    {
        '"' or '\\' => $"\\{letter}",
        < ' ' or > '~' => $"\\x{(int)letter:x2}",
        _ => $"{letter}",
    };

    private static char ReadEscape(string text, ref int at)
    {
        switch (text.AsSpan(++at))
        {
            case ['"' or '\\', ..]:
                return text[at];
            case ['x', var high, var low, ..] when char.IsAsciiHexDigit(high) && char.IsAsciiHexDigit(low):
                at += 2;
                return (char)Convert.FromHexString($"{high}{low}")[0];
            default:
                throw new FormatException("an escape is unknown: write \\\", \\\\ or a byte such as \\x0a");
        }
    }
}
