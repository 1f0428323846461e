using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Scheduling;

/// <summary>What a piece of work needs from the machine.</summary>
/// <param name="Nodes">The nodes of both builds that it starts.</param>
/// <param name="Cores">
/// The processor time of its starts, requests and checks. It only sets the proportions between items: the
/// <see cref="WorkQueue"/> measures how much of it this machine carries with this build.
/// </param>
internal sealed record WorkItem(WorkKind Kind, int Nodes, double Cores)
{
    /// <summary>The processor time of an idle node and of the suite's polls of it.</summary>
    private const double CoresPerNode = 0.04;

    /// <summary>The Raft groups of each node. Each has its own log on the disk.</summary>
    public int Groups { get; init; } = 1;

    /// <summary>Whether its nodes serve a workload, for which they need more memory and connections.</summary>
    public bool IsLoaded { get; init; }

    /// <summary>Within a line, the lowest rank goes first.</summary>
    public int Rank { get; init; }

    /// <summary>What it shares with other items, such as Docker's networks, and how many may use that.</summary>
    public (object Owner, int Size)? Pool { get; init; }

    /// <summary>Counts its running nodes, if it may start more than it has said. Any thread may call it.</summary>
    public Func<int>? CountRunning { get; set; }

    public int CurrentNodes => Math.Max(Nodes, CountRunning?.Invoke() ?? 0);

    public double Load => Cores + (CoresPerNode * CurrentNodes);

    public static WorkItem OfRun(Plan plan, WorkKind kind = WorkKind.Run) =>
        new(kind, plan.Settings.Nodes, Cores: 0.4) { Groups = plan.Settings.GroupCount, IsLoaded = true };
}
