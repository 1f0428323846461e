using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>
/// The messages printed on Ctrl-C: what happens next, how long it takes, and what another Ctrl-C does.
/// </summary>
internal static class StopText
{
    private static readonly string ThirdInterruptHint = $"A third Ctrl-C exits at once; {Executable.Name} clean then removes what is left.";

    /// <param name="again">Whether this is the second Ctrl-C.</param>
    public static string Of(RunStage stage, bool again) => (stage, again) switch
    {
        (_, true) => $"Giving up: removing the cluster without disk captures or a verdict (a few seconds). {ThirdInterruptHint}",
        (RunStage.Starting, _) => $"Stopping: no client has written yet, so there is nothing to check. Removing the cluster (a few seconds). {ThirdInterruptHint}",
        (RunStage.Running, _) => "Stopping: healing the faults, reading every key and capturing the disks for a verdict (usually 10 to 30 s). Press Ctrl-C again to skip this and only clean up.",
        _ => "The plan is done; finishing the final reads and disk captures for a verdict (usually 5 to 20 s). Press Ctrl-C again to skip this and only clean up.",
    };

    /// <param name="again">Whether this is the second Ctrl-C.</param>
    public static string WhileJudging(string folder, bool again) => again
        ? $"Leaving without a verdict. To get it later: {Executable.Name} judge {folder}"
        : "The run is over; checking it usually takes a few seconds. Press Ctrl-C again to exit without a verdict.";
}
