using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>Recognizes a listed bug in a sighting that no test has judged.</summary>
internal static class ListedSightings
{
    /// <summary>Returns the bug's id if the build has it. Once the command is stopped, nothing more is tried.</summary>
    public static async Task<string?> FindAsync(
        KnownIssueChoice known, JournalRecord.Sighting seen, CancellationToken stop)
    {
        var exit = new NodeError(seen.Text, seen.Key) { IsCrash = seen.Kind == SightingKind.Crash };
        var id = seen.Kind == SightingKind.Harm ? seen.Key : KnownExits.FindSimilar(exit, known.Issues);
        if (known.Trials is not { } trials || known.Issues.FirstOrDefault(one => one.Id == id) is not { } issue)
            return null;
        await ((Task)trials.ConfirmAsync(issue, queue: null, stop))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var shown = await trials.ReadAsync(CancellationToken.None);
        return shown.MayExcuse(issue, isGrave: seen.Kind == SightingKind.Harm) ? id : null;
    }
}
