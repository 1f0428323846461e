using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Archives;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Checks the runs that were under way when a campaign was killed.</summary>
internal static class KilledRuns
{
    /// <summary>Records those that have a result. The others are made again.</summary>
    public static async Task CheckAsync(
        CampaignOrder order,
        CampaignJournal journal,
        ImmutableArray<Fault> faults,
        TextWriter output,
        CancellationToken stop)
    {
        var seen = journal.Earlier.SelectMany(one => one.All<JournalRecord.Sighting>())
            .ToLookup(one => RunLocator.Label(one.Folder ?? ""), StringComparer.Ordinal);
        foreach (var begun in UnendedRuns.Find(journal.Earlier))
        {
            var folder = new RunFolder(begun.Folder);
            if (!File.Exists(folder.Timeline) || !await JudgeAsync(folder, order.FindSubject(begun.Run).Known))
                continue;
            using var trial = ActiveTrial.BeginTest($"the check of {folder.Label}", folder.Root);
            var end = UnendedRuns.ReadEnd(begun);
            if (end is not null)
            {
                journal.Add(end);
                await ArchiveUpload.SendAsync(order.Archive, folder, faults, output, stop);
            }

            // A crash just before the kill may be missing from the timeline.
            var hasStop = end?.Verdict?.Causes.Any(
                cause => MechanismCatalogue.DisruptionOf(cause.Mechanism) == Disruption.Stop) == true;
            foreach (var one in seen[folder.Label])
            {
                if (one.Kind == SightingKind.Exit || (one.Kind == SightingKind.Crash && hasStop))
                    trial.Judge(one.Key);
            }

            trial.Finish();
        }

        async Task<bool> JudgeAsync(RunFolder folder, KnownIssueChoice known)
        {
            if (File.Exists(folder.Verdict))
                return true;
            output.WriteLine($"checking {folder.Label}, which was under way");
            var ending = new RunEnding(folder, faults, known with { IsCarried = true, Later = null }, TextWriter.Null)
            {
                Purpose = RunPurpose.Trial,
            };
            try
            {
                await ending.JudgeAsync(stop);
                return true;
            }
            catch (Exception failure) when (failure is BadInputException or StoreException)
            {
                output.WriteLine(ErrorLine.Of($"{folder.Label} cannot be checked: {failure.Message}"));
                return false;
            }
        }
    }
}
