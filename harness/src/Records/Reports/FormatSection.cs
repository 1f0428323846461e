using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>
/// Formats suggested <c>--formats</c> entries for a build's unrecognized data formats, unwrapped for pasting.
/// </summary>
internal static class FormatSection
{
    /// <summary>The list that the project file of <c>init</c> names.</summary>
    public const string FileName = "jepsen-formats.json";

    public const string Title = "If these new formats are intended, add their lines to the file of --formats";

    public static List<string> Lines(RunVerdict verdict) =>
        SuggestedLines.Of(verdict.Results.IsDefault ? [] : verdict.Results).ConvertAll(line => $"{line},");

    public static Advice Advise(string run) => new(
        "The disks hold a format that the suite does not know. If it is intended, describe it and commit the file:",
        ShellWords.Join([OwnCommand.Name, "formats", run, "--add-to", FileName]));

    /// <summary>
    /// Lists the user's format entries that change how bytes are decoded. A wrong one can cause any finding.
    /// </summary>
    public static IEnumerable<string> Assumptions(StoredRun run) => RunFormats.Choose(run.Folder.Root).Additions
        .Where(line => line.Like is not null || line.Is == InventoryLine.Replicated).Select(line => line.Citation);

    public static IEnumerable<string> Digest(RunVerdict verdict)
    {
        const int Most = 6;
        var lines = Lines(verdict);
        return lines.Count == 0 ? [] : lines.Take(Most).Select(line => $"  {line}")
            .Prepend(lines.Count > Most ? $"{Title} (summary.txt has all {lines.Count}):" : $"{Title}:");
    }
}
