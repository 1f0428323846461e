using System.Text;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>Writes the words of a command so that <c>redis-cli</c> sends the same bytes.</summary>
internal static class RedisQuoting
{
    /// <summary>Formats a command whose words are sent in UTF-8, as those of a history are.</summary>
    public static string Format(IEnumerable<string> words) =>
        string.Join(' ', words.Select(word => Quote(Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(word)))));

    /// <param name="word">One character for each byte.</param>
    public static string Quote(string word) =>
        word.Length > 0 && word.All(letter => letter is > ' ' and <= '~' and not ('"' or '\'' or '\\'))
            ? word
            : $"\"{string.Concat(word.Select(Escape))}\"";

    /// <summary>Escapes one byte for a place between double quotes.</summary>
    public static string Escape(char letter) => letter switch
    {
        < ' ' or > '~' => $"\\x{(int)letter:x2}",
        '"' or '\\' => $"\\{letter}",
        _ => $"{letter}",
    };
}
