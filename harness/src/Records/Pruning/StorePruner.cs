using System.Globalization;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Releases;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Pruning;

/// <summary>Deletes old runs from a store, leaving the archive, campaign folders and other files.</summary>
/// <param name="root">The folder of the store.</param>
internal sealed class StorePruner(string root, PrunePolicy policy, DateTimeOffset now)
{
    private readonly RunStore _store = new(root);

    /// <summary>Applies the policy to each run, oldest first. Runs are deleted as the result is enumerated.</summary>
    /// <exception cref="StoreException">An unfinished campaign's records are damaged, so its runs are not known.</exception>
    public IEnumerable<PruneDecision> Prune(CancellationToken stop)
    {
        var runs = _store.Runs.Where(IsMadeByTheSuite)
            .OrderBy(run => run.Started)
            .Select(run => (Run: run, Bytes: Measure(run)))
            .ToList();
        var needed = FindCampaignRuns();
        var total = runs.Sum(entry => entry.Bytes);
        for (var i = 0; i < runs.Count; i++)
        {
            stop.ThrowIfCancellationRequested();
            var (run, bytes) = runs[i];
            var exceeds = now - run.Started > policy.OlderThan || runs.Count - i > policy.Keep || total > policy.MaxBytes;
            var decision = exceeds ? Remove(run, bytes, needed) : new PruneDecision(run, bytes, IsRemoved: false, Spared: null);
            total -= decision.IsRemoved ? bytes : 0;
            yield return decision;
        }
    }

    /// <summary>
    /// Checks whether a folder has a generated timestamp name. User-named folders, such as copies, are never pruned.
    /// </summary>
    private static bool IsMadeByTheSuite(RunFolder run) =>
        Path.GetFileName(run.Root).Split('-') is { Length: <= 2 } parts
        && parts[1..].All(number => number.Length > 0 && number.All(char.IsAsciiDigit))
        && DateTime.TryParseExact(parts[0], RunFolder.TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out _);

    private static long Measure(RunFolder run)
    {
        try
        {
            return FolderSize.Measure(run.Root);
        }
        catch (DirectoryNotFoundException)
        {
            // A running campaign or search has removed it.
            return 0;
        }
    }

    private static string? FindReasonToKeep(RunFolder run)
    {
        if (!File.Exists(run.Verdict))
            return "not checked yet (--include-invalid removes it)";
        try
        {
            // A cause that the base build shares passes a comparison, but no known issue records it.
            return StoredOutcome.Read(run) switch
            {
                { Reason: OutcomeReason.KnownNotAccepted } =>
                    "invalid: its known issues were not accepted (--include-invalid removes it)",
                { Verdict: Verdict.Invalid } or { NewCauses.IsEmpty: false } =>
                    "invalid (--include-invalid removes it)",
                _ => null,
            };
        }
        catch (Exception e) when (e is MalformedInputException or StoreException)
        {
            return "its verdict cannot be read (--include-invalid removes it)";
        }
    }

    private PruneDecision Remove(RunFolder run, long bytes, HashSet<string> needed)
    {
        try
        {
            using var held = RunLock.TryExclusive(run);
            var spared = held is null ? "it is in use"
                : run.Label == _store.Latest?.Label ? "it is the latest run"
                : needed.Contains(run.Label) ? "an unfinished campaign needs it"
                : RunActivity.Find(run, now) ?? (policy.IncludesInvalid ? null : FindReasonToKeep(run));
            if (spared is null && !policy.IsDryRun)
                RunStore.Remove(run);
            return new PruneDecision(run, bytes, IsRemoved: spared is null, spared);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return new PruneDecision(run, bytes, IsRemoved: false, $"it cannot be removed: {e.Message}");
        }
    }

    /// <summary>
    /// Returns the labels of unfinished campaigns' runs, which a resumed one checks and compares.
    /// </summary>
    private HashSet<string> FindCampaignRuns()
    {
        var labels = new HashSet<string>(StringComparer.Ordinal);
        foreach (var campaign in CampaignFolder.All(root).Where(campaign => !campaign.IsOver))
        {
            try
            {
                var folders = JournalFiles.ListBegunRuns(campaign.Root).Concat(OldCampaign.ReadUnderWay(campaign)
                    .Concat(JournalFile.Read<CampaignEntry>(campaign.RunList)).Select(entry => entry.Folder));
                labels.UnionWith(folders.OfType<string>().Select(folder => new RunFolder(folder).Label));
            }
            catch (JsonException e)
            {
                throw new StoreException(
                    $"The records of the unfinished campaign {campaign.Root} are damaged, so nothing was removed: delete that folder first.", e);
            }
        }

        return labels;
    }
}
