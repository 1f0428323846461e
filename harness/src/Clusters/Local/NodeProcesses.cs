using System.Collections.Concurrent;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>The node processes of all local clusters, which share this machine's limits.</summary>
internal static class NodeProcesses
{
    private static readonly ConcurrentDictionary<int, ChildProcess> Running = new();
    private static readonly ConcurrentDictionary<Action<CommandResult>, bool> Observers = new();

    public static IEnumerable<int> Pids => Running.Keys;

    public static void Add(ChildProcess process)
    {
        Running[process.Pid] = process;
        _ = process.Exited.ContinueWith(_ => Running.TryRemove(new(process.Pid, process)), TaskScheduler.Default);
    }

    /// <summary>Reports an exit that the suite did not request, before the node's cluster learns of it.</summary>
    public static void ReportExit(CommandResult exit)
    {
        foreach (var observer in Observers.Keys)
            observer(exit);
    }

    public static void Subscribe(Action<CommandResult> observer) => Observers[observer] = true;

    public static void Unsubscribe(Action<CommandResult> observer) => Observers.TryRemove(observer, out _);
}
