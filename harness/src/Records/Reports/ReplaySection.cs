using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the commands that replay and recheck a run.</summary>
internal static class ReplaySection
{
    public static IEnumerable<string> Lines(StoredRun run)
    {
        var subject = run.Subject;
        return
        [
            $"run the plan again:   {ReplayCommand.Rollout(run.Folder.Plan, subject)}",
            $"check this run again: {ReplayCommand.Judge(run.Folder.Root, subject)}",
        ];
    }
}
