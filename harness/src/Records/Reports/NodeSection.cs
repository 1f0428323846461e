using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the summary's refused or tampered starts, sidecar rebuilds and unexpected exits.</summary>
internal static class NodeSection
{
    private const int MaxLines = 40;
    private const int MaxDetail = 200;

    public static IEnumerable<string> Lines(ImmutableArray<RunEvent> timeline) =>
        timeline.Where(IsNoteworthy).Take(MaxLines).Select(happened => $"{EventText.Time(happened)}  {EventText.Nodes(happened)}  {happened.Name}: {Shorten(happened.Detail)}");

    private static bool IsNoteworthy(RunEvent happened) => happened.Kind switch
    {
        RunEventKind.NodeStart => happened.Data is not NodeStarted { Result: StartResult.Ready }
            || happened.Name is not (StartReason.First or StartReason.Restart),
        RunEventKind.NodeExit => true,
        RunEventKind.Note => happened.Name == RunNote.NotCaughtUp || happened.Name.Contains("sidecar", StringComparison.Ordinal),
        _ => false,
    };

    private static string Shorten(string? detail)
    {
        var line = (detail ?? "").ReplaceLineEndings(" ");
        return line.Length <= MaxDetail ? line : line[..MaxDetail] + "…";
    }
}
