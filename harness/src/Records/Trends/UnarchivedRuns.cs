using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Trends;

/// <summary>Finds the judged runs of a store that trends leave out, because they were never archived.</summary>
internal static class UnarchivedRuns
{
    /// <summary>Returns a note with their number and the remedy, or null if there are none.</summary>
    /// <param name="archived">The archive's newest runs, oldest first.</param>
    /// <param name="most">How many were asked for. If that limit was reached, older runs may be archived too.</param>
    public static string? Describe(string store, IReadOnlyList<RunOutline> archived, int most)
    {
        var labels = archived.Select(run => run.Folder).ToHashSet(StringComparer.Ordinal);
        var since = archived.Count < most ? DateTimeOffset.MinValue : archived[0].Started;
        var count = new RunStore(store).Runs
            .Count(run => !labels.Contains(run.Label) && run.Started > since && File.Exists(run.Verdict));
        return count == 0
            ? null
            : $"Not counted here: {count} of the store's runs, which the archive lacks. "
                + $"Add them with: {OwnCommand.Name} archive {ShellWords.Join([store])}";
    }
}
