using System.Globalization;
using System.Text.Json;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>
/// Translates findings into earlier releases' wording, so that known issues' <c>message</c> patterns keep matching.
/// When rewording a violation, add the new and old phrases to <c>released-wording.json</c>, with <c>{}</c> for values.
/// </summary>
internal static class ReleasedWording
{
    private static readonly Lazy<List<List<(string[] Today, string Released)>>> Releases = new(Read);

    /// <summary>Returns the message as each release had it.</summary>
    public static IEnumerable<string> ListOldWordings(string message) => Releases.Value.Select(phrases =>
        phrases.Aggregate(message, (text, phrase) => Reword(text, phrase.Today, phrase.Released)));

    /// <summary>
    /// Loads each release's phrase pairs, longest first, since a phrase's values may contain shorter phrases.
    /// </summary>
    private static List<List<(string[] Today, string Released)>> Read()
    {
        using var file =
            typeof(ReleasedWording).Assembly.GetManifestResourceStream("known-issues/released-wording.json")!;
        return
        [
            .. from release in JsonSerializer.Deserialize<Dictionary<string, string[][]>>(file)!.Values
               select release.OrderByDescending(pair => pair[0].Length).Select(pair => (pair[0].Split("{}"), pair[1]))
                   .ToList(),
        ];
    }

    private static string Reword(string text, string[] today, string released)
    {
        var begin = text.IndexOf(today[0], StringComparison.Ordinal);
        if (begin < 0)
            return text;
        var (values, end) = (new object[today.Length - 1], begin + today[0].Length);
        for (var part = 1; part < today.Length; part++)
        {
            // A value may hold the full stop or bracket that ends the phrase.
            var next = part == today.Length - 1 && text.AsSpan(end).EndsWith(today[part], StringComparison.Ordinal)
                ? text.Length - today[part].Length
                : text.IndexOf(today[part], end, StringComparison.Ordinal);
            if (next < 0)
                return text;
            (values[part - 1], end) = (text[end..next], next + today[part].Length);
        }

        return $"{text[..begin]}{string.Format(CultureInfo.InvariantCulture, released, values)}{text[end..]}";
    }
}
