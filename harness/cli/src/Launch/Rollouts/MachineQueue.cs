using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Opens the one queue of a command on this machine.</summary>
internal static class MachineQueue
{
    private static readonly TimeSpan MaxEnding = TimeSpan.FromSeconds(15);

    /// <summary>Returns the part of a budget that is kept for removing the clusters and writing the reports.</summary>
    public static TimeSpan FindEnding(TimeSpan budget) => budget / 10 < MaxEnding ? budget / 10 : MaxEnding;

    /// <param name="budget">The time of the whole command; <see cref="Timeout.InfiniteTimeSpan"/> for no limit.</param>
    /// <param name="store">The folder that receives the results.</param>
    /// <param name="spent">The time that the command has taken so far.</param>
    public static WorkQueue Open(
        TimeSpan budget, string store, TextWriter output, CancellationToken stop, TimeSpan spent = default)
    {
        var machine = new LocalMachine(
            [.. MachineResources.Limits, MachineResources.TemporaryDisk, MachineResources.StoreDisk(store)],
            KernelCounters.Local,
            line => output.WriteLine(ErrorLine.Of(line)));
        var limit = budget == Timeout.InfiniteTimeSpan
            ? budget
            : new(Math.Max(0, (budget - FindEnding(budget) - spent).Ticks));
        return new(machine, TimeProvider.System, limit, stop);
    }
}
