using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>
/// Formats the table of user data that stays readable on disk despite encryption. Empty unless the run wrote markers
/// for it.
/// </summary>
internal static class ReadableSection
{
    public const string Title = "Readable on a stolen disk";

    public static IEnumerable<string> Lines(RunVerdict verdict) =>
        Rows(verdict).Select(row => $"{row[0],-26}{string.Concat(row.Skip(1).Select(cell => $"{cell,18}"))}");

    /// <summary>The heading, and then a row for each kind of user data.</summary>
    public static IEnumerable<ImmutableArray<string>> Rows(RunVerdict verdict)
    {
        var looked = verdict.Results.FirstOrDefault(result => result.Checker == ReadableKeysChecker.Title)?.Looked
            ?? ImmutableSortedDictionary<string, long>.Empty;
        var rows = looked
            .Where(count => count.Key.EndsWith(ReadableKeysChecker.WrittenSuffix, StringComparison.Ordinal))
            .ToList();
        if (rows.Count == 0)
            yield break;
        var columns = ReadableKeysChecker.Columns.Select(place => $"in {Places.Describe(place)}");
        yield return ["after the last cutover", "written", .. columns];
        foreach (var (name, written) in rows)
        {
            var part = name[..^ReadableKeysChecker.WrittenSuffix.Length];
            var found = ReadableKeysChecker.Columns.Select(
                place => looked.GetValueOrDefault(CanaryScanChecker.FoundName(part, place)));
            yield return [part, .. found.Prepend(written).Select(count => $"{count}")];
        }
    }
}
