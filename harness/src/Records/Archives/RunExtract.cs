using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Archives;

internal static class RunExtract
{
    /// <exception cref="StoreException">The run has no verdict, or never started.</exception>
    public static ArchivedRun Of(StoredRun run, RunVerdict verdict) => new()
    {
        Identity = RunIdentity.Of(run.Folder),
        Outline = Outline(run, verdict),
        Verdict = verdict,
        Speeds = PhaseSpeeds.Of(run.Timeline, run.History),
        History = run.History,
    };

    private static RunOutline Outline(StoredRun run, RunVerdict verdict)
    {
        var settings = run.Plan.Settings;
        var subject = RunSubject.In(run.Timeline);
        return new RunOutline
        {
            Folder = run.Folder.Label,
            Started = run.Folder.Started,
            Seconds = run.Timeline.IsEmpty ? 0 : run.Timeline.Max(happened => happened.Time) / 1e9,
            Seed = run.Plan.Seed,
            Workload = settings.Workload,
            Scenario = run.Plan.Scenario?.Name,
            Defect = settings.Defect,
            Driver = subject?.Driver,
            Commit = subject?.Commit,
            Program = ArchivedBuild.NameProgram(subject),
            Digest = subject?.Digest,
            Nodes = settings.Nodes,
            Verdict = verdict.Verdict,
            Causes = [.. verdict.Causes.Select(CauseOutline.Of)],
            RecordedOutcome = StoredOutcome.Decide(run, verdict).Verdict,
        };
    }
}
