using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Jobs.Points;

/// <summary>Parses a unified diff, rejecting merge diffs, patch series and damaged hunks.</summary>
internal static partial class UnifiedDiff
{
    private const string DevNull = "/dev/null";

    [GeneratedRegex(
        @"^@@ -[0-9]+(,(?<old>[0-9]{1,9}))? \+(?<first>[0-9]{1,9})(,(?<new>[0-9]{1,9}))? @@",
        RegexOptions.ExplicitCapture,
        60_000)]
    private static partial Regex Hunk { get; }

    /// <summary>The ways in which a diff names a changed file without showing its lines.</summary>
    [GeneratedRegex(
        "^((rename|copy) to (?<path>.+)|(Binary files|Files) .+ and (?<path>.+) differ|Only in .+: (?<path>.+))$",
        RegexOptions.ExplicitCapture,
        60_000)]
    private static partial Regex Mention { get; }

    [GeneratedRegex(@"(\\[0-3][0-7]{2})+", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex OctalBytes { get; }

    public static List<FileChange> Parse(IReadOnlyList<string> diff)
    {
        var (files, mentioned) = (new List<FileChange>(), new List<FileChange>());
        for (var at = 0; at < diff.Count; at++)
        {
            if (diff[at] is ['+', '+', '+', ' ', .. var name])
            {
                var isDeleted = ReadPath(name) == DevNull && at > 0 && diff[at - 1].Length > 4;
                files.Add(new FileChange(isDeleted ? ReadPath(diff[at - 1][4..], "a/") : ReadPath(name)));
            }
            else if (files is [.., var file] && Hunk.Match(diff[at]) is { Success: true } hunk)
            {
                at = ReadHunk(diff, at, file, hunk);
            }
            else if (diff[at].StartsWith("@@", StringComparison.Ordinal))
            {
                throw Refuse($"has a merge's hunk or a damaged one at line {at + 1}");
            }
            else if (Mention.Match(diff[at]) is { Success: true } mention)
            {
                mentioned.Add(new FileChange(ReadPath(mention.Groups["path"].Value)));
            }
        }

        if (files.CountBy(file => file.Path).FirstOrDefault(one => one.Value > 1).Key is { } twice)
            throw Refuse($"changes {twice} more than once, as a series of patches does");

        // A diff of renames or modes alone has no hunk.
        return files.Count == 0 && diff.Any(line => line.Length > 0)
            && !diff.Any(line => line.StartsWith("diff --git ", StringComparison.Ordinal))
                ? throw Refuse("is not a unified diff")
                : [.. files.UnionBy(mentioned, file => file.Path, StringComparer.Ordinal)];
    }

    private static BadInputException Refuse(string problem) =>
        new($"--diff names a file that {problem}: write it with git diff BASE, or name the revision.");

    private static string ReadPath(string text, string prefix = "b/")
    {
        var path = OctalBytes.Replace(text.Split('\t')[0].Trim('"'), match => Encoding.UTF8.GetString(
            Array.ConvertAll(match.Value[1..].Split('\\'), digits => Convert.ToByte(digits, 8))));
        return path.StartsWith(prefix, StringComparison.Ordinal) ? path[prefix.Length..] : path;
    }

    /// <summary>Reads one hunk into <c>file</c> and returns the index of its last line.</summary>
    private static int ReadHunk(IReadOnlyList<string> diff, int at, FileChange file, Match hunk)
    {
        var (oldLeft, newLeft, isChanged) = (Number("old"), Number("new"), false);
        var line = Number("first") + (newLeft == 0 ? 1 : 0);
        while (oldLeft + newLeft > 0 && at + 1 < diff.Count)
        {
            var (mark, text) = diff[++at] is [var first, .. var rest] ? (first, rest) : (' ', "");
            if (mark is not ('+' or '-' or ' ' or '\\'))
                break;
            isChanged |= mark is '+' or '-';
            if (mark == '-' && FileChange.IsCode(text))
                file.Removed.TryAdd(line, text);
            if (mark == '+' && FileChange.IsCode(text))
                file.Removed.Remove(line);
            if (mark == '+')
                file.Added.Add(line);
            if (mark is '-' or ' ')
                oldLeft--;
            if (mark is '+' or ' ')
            {
                file.Shown[line++] = text;
                newLeft--;
            }
        }

        return (oldLeft, newLeft, isChanged) is (0, 0, true)
            ? at
            : throw Refuse($"has a damaged hunk at line {at + 1}");

        int Number(string name) =>
            hunk.Groups[name] is { Success: true } found ? int.Parse(found.ValueSpan, CultureInfo.InvariantCulture) : 1;
    }
}
