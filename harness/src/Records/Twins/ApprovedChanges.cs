using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>
/// A file of intended response changes, one per line. Each line starts with a digest of the cause and both responses,
/// followed by text for reviewers.
/// </summary>
internal sealed class ApprovedChanges
{
    private const int DigestLength = 12, MaxShown = 80, Context = 30;

    private readonly string _path;
    private readonly Dictionary<string, int> _lines = new(StringComparer.Ordinal);

    /// <exception cref="MalformedInputException">A line is not one that the suite printed.</exception>
    public ApprovedChanges(string path, string text)
    {
        _path = path;
        foreach (var (at, line) in text.Split('\n', StringSplitOptions.TrimEntries).Index())
        {
            if (line is "" or ['#', ..])
                continue;
            var digest = line.Split(' ', '\t')[0];
            if (digest.Length != DigestLength || !digest.All(char.IsAsciiHexDigitLower))
                throw new MalformedInputException(path, at + 1, "not an approval: paste the line that twins printed");
            _lines[digest] = at + 1;
        }
    }

    public ImmutableArray<string> Digests => [.. _lines.Keys];

    /// <param name="shown">The cause as the reviewer reads it.</param>
    public static string FormatLine(string cause, string old, string now, string shown)
    {
        var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{cause}\n{old}\n{now}")));
        return PrintableText.Of($"{digest[..DigestLength]} {shown}: {FormatChange(old, now)}");
    }

    /// <summary>Formats two replies on one line, starting near their first difference.</summary>
    public static string FormatChange(string old, string now)
    {
        var start = Math.Max(0, old.AsSpan().CommonPrefixLength(now) - Context);
        return $"{Cut(old)} -> {Cut(now)}";

        string Cut(string text) => (start > 0 ? "…" : "")
            + (text.Length - start > MaxShown ? $"{text.AsSpan(start, MaxShown)}…" : text[start..]);
    }

    public bool Covers(TwinDifference difference) => _lines.ContainsKey(ReadDigest(difference));

    /// <summary>Marks the approved differences, and names the lines that approve none.</summary>
    public TwinReport ApplyTo(TwinReport report)
    {
        var unused = _lines.ExceptBy(report.Differences.Select(ReadDigest), line => line.Key, StringComparer.Ordinal)
            .Select(line => $"{_path}:{line.Value}: no such change was seen; remove the line if the base has it");
        return report with
        {
            Differences = [.. report.Differences.Select(one => one with { IsApproved = Covers(one) })],
            Notes = [.. report.Notes, .. unused],
            ApprovalFile = _path,
        };
    }

    private static string ReadDigest(TwinDifference difference) => difference.Approval?[..DigestLength] ?? "";
}
