using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>The line that tells that a stage of a run begins; scripts wait for it, so a stage has it however short it is.</summary>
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
