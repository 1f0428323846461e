using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Records.Replay;

/// <summary>Removes machine-specific paths from a replay command.</summary>
internal static partial class PortableCommand
{
    private static readonly string[] FileOptionNames =
    [
        "scenario", "repro", "known-issue", "--plan", "--node-binary", "--upgrade-from", "--against", "--known-issues",
        "--project", "approve", "explain",
    ];

    /// <summary>
    /// Makes a command's file paths relative. A file that exists keeps its location, unless only a GitHub runner has
    /// it. Others outside the checkout are assumed to be in the working directory, or in a store that was unpacked
    /// there.
    /// </summary>
    /// <param name="command">As <see cref="ShellWords"/> formats it.</param>
    /// <param name="checkout">The folder that the reader has a copy of.</param>
    public static string Format(string command, string checkout)
    {
        var words = Word().Matches(command).Select(match => match.Value).ToList();
        return string.Join(' ', words.Select((word, place) => place switch
        {
            0 when word.Contains('/', StringComparison.Ordinal) => "elastickv-jepsen",
            > 0 when FileOptionNames.Contains(words[place - 1], StringComparer.Ordinal) => MakeRelative(word, checkout),
            _ => word,
        }));
    }

    /// <summary>Makes a path in the checkout relative to it, and leaves others as they are.</summary>
    public static string FormatPath(string path, string checkout) =>
        path.StartsWith($"{checkout}/", StringComparison.Ordinal) ? $".{path[checkout.Length..]}" : path;

    private static string MakeRelative(string word, string checkout)
    {
        var path = word.TrimStart('$', '\'');
        if (!path.StartsWith('/'))
            return word;
        var relative = IsIn(checkout) ? $".{path[checkout.Length..]}"
            : File.Exists(path.TrimEnd('\'')) && !IsIn(Environment.GetEnvironmentVariable("RUNNER_TEMP"))
                ? Path.GetRelativePath(checkout, path)
                : $".{Tail().Match(path).Value}";
        return word[..^path.Length] + relative;

        bool IsIn(string? folder) => folder is not null && path.StartsWith($"{folder}/", StringComparison.Ordinal);
    }

    [GeneratedRegex(
        @"(\$'([^'\\]|\\.)*'|'[^']*'|\\.|[^ ])+", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Word();

    /// <summary>Matches a path from its store on, <c>/STORE/NAME/TIME…</c>, or else its last part.</summary>
    [GeneratedRegex(
        @"(/[^/]+){2}/[0-9]{8}T[0-9]{6}\.[0-9]{3}Z.*|/[^/]*\z",
        RegexOptions.ExplicitCapture | RegexOptions.Singleline,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Tail();
}
