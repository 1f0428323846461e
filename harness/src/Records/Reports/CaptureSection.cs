using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the summary section that lists disk captures, including skipped and incomplete ones.</summary>
internal static class CaptureSection
{
    public static IEnumerable<string> Lines(ImmutableArray<RunEvent> timeline) => timeline.Select(Line).OfType<string>();

    private static string? Line(RunEvent happened) => happened switch
    {
        { Kind: RunEventKind.Capture } => $"{EventText.Time(happened)}  {EventText.Nodes(happened),-8} {happened.Name,-20} {happened.Detail}",
        { Kind: RunEventKind.Note, Name: RunNote.CaptureSkipped } => $"{EventText.Time(happened)}  {EventText.Nodes(happened),-8} not taken, {happened.Detail}",
        { Kind: RunEventKind.Note, Name: RunNote.CaptureGivenUp } => $"{EventText.Time(happened)}  {EventText.Nodes(happened),-8} abandoned, {happened.Detail}",
        { Kind: RunEventKind.Note, Name: RunNote.CaptureIncomplete } => $"{EventText.Time(happened)}  {EventText.Nodes(happened),-8} incomplete, {happened.Detail}",
        _ => null,
    };
}
