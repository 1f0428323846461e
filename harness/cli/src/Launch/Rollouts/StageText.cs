using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>
/// The progress line for each stage of a run. Scripts wait for these, so even brief stages print one.
/// </summary>
internal static class StageText
{
    public static string Of(RunStage stage) => stage switch
    {
        RunStage.Starting => "starting the nodes",
        RunStage.Running => "running the workload",
        RunStage.Healing => "healing",
        RunStage.Probing => "checking that the cluster accepts writes",
        RunStage.FinalReads => "reading every key",
        RunStage.Stopping => "capturing the disks",
        RunStage.Done => "captured",
        _ => throw new ArgumentOutOfRangeException(nameof(stage), stage, null),
    };
}
