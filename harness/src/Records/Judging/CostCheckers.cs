using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Judging;

/// <summary>Selects the stall, leak and version garbage collection checkers that apply to a run.</summary>
internal static class CostCheckers
{
    public static IEnumerable<IChecker> Find(StoredRun run, Func<Operation, ClientRequest> requestOf)
    {
        var hasKeyService = run.Plan.Settings.KekService is not null;

        // Without samples, a stall of the node cannot be told from one of the machine.
        if (ResourceFile.Read(run.Folder.Root) is { IsEmpty: false } samples)
            yield return new StallChecker(requestOf, samples) { OnlyMeasures = hasKeyService };
        if (run.Plan.Scenario?.Expects(LeakChecker.Title) == true)
        {
            var tuning = run.Plan.Settings.Tuning;
            yield return new LeakChecker
            {
                LogEntries = tuning.EntriesPerSnapshot + tuning.RetainedEntries,
                ValueSize = run.Plan.Settings.ValueSize,
            };
        }

        if (run.Plan.Scenario?.Expects(CollectionChecker.Title) == true)
            yield return new CollectionChecker();
        if (run.Timeline.Any(entry => entry.Data is KeyServiceCounted))
            yield return new KeyServiceChecker();
    }
}
