using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the commands that replay and recheck a run.</summary>
internal static class ReplaySection
{
    public static IEnumerable<string> Lines(StoredRun run) =>
        List(run).Select(one => $"{one.Purpose + ":",-21} {one.Command}");

    public static IEnumerable<(string Purpose, string Command)> List(StoredRun run) =>
    [
        ("run the plan again", ReplayCommand.Rollout(run.Folder.Plan, run.Subject)),
        ("check this run again", ReplayCommand.Judge(run.Folder.Root, run.Subject)),
    ];
}
