using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>What a person who stops a run is told at once: what is done now, how long that takes as a rule, and what stopping once more does.</summary>
internal static class StopText
{
    private static readonly string Third = $"A third Ctrl-C exits at once; {Executable.Name} clean then removes what is left.";

    /// <param name="stage">What the run is doing.</param>
    /// <param name="again">Whether it was asked to stop before.</param>
    public static string Of(RunStage stage, bool again) => (stage, again) switch
    {
        (_, true) => $"Giving up: removing the cluster without disk captures or a verdict (a few seconds). {Third}",
        (RunStage.Starting, _) => $"Stopping: no client has written yet, so there is nothing to check. Removing the cluster (a few seconds). {Third}",
        (RunStage.Running, _) => "Stopping: healing the faults, reading every key and capturing the disks for a verdict (usually 10 to 30 s). Press Ctrl-C again to skip this and only clean up.",
        _ => "The plan is done; finishing the final reads and disk captures for a verdict (usually 5 to 20 s). Press Ctrl-C again to skip this and only clean up.",
    };

    /// <param name="folder">The folder of the run.</param>
    /// <param name="again">Whether it was asked to stop before.</param>
    public static string WhileJudging(string folder, bool again) => again
        ? $"Leaving without a verdict. To get it later: {Executable.Name} judge {folder}"
        : "The run is over; checking it usually takes a few seconds. Press Ctrl-C again to exit without a verdict.";
}
