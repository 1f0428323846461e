using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// A bug from another project's public report, for which no scenario was written. It keeps every earlier part working,
/// so it can be planted together with any other defect. An instance holds the state of one node.
/// </summary>
/// <param name="name">As the command line spells it.</param>
/// <param name="log">The node's log.</param>
internal abstract class UnscriptedDefect(string name, NodeLog log) : Plantable(name)
{
    private const int MaxReports = 3;

    private long _strikes;

    public sealed override IEnumerable<string> Wraps => Seam.All.Select(seam => seam.Group);

    /// <summary>Calls an action whenever the loop is about to install a leader's snapshot.</summary>
    protected static NodeSeams BeforeInstall(NodeSeams seams, Action action) => AddFilters(seams, _ => new LoopFilters
    {
        Batch = ready =>
        {
            if (ready.SnapshotToInstall is not null)
                action();
            return ready;
        },
    });

    /// <summary>Logs, the first few times, that the bug has just done its harm. Safe to call from any thread.</summary>
    protected void Strike()
    {
        if (Interlocked.Increment(ref _strikes) <= MaxReports)
            log.Write($"planted defect {Name} struck");
    }
}
