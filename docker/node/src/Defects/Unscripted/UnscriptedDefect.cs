using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// A plantable bug modelled on another project's public report. No scenario targets it. It only wraps existing
/// components, so it combines with any other defect. An instance holds one node's state.
/// </summary>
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

    /// <summary>Logs that the bug took effect, the first few times. Thread-safe.</summary>
    protected void ReportTriggered()
    {
        if (Interlocked.Increment(ref _strikes) <= MaxReports)
            log.Write($"planted defect {Name} struck");
    }
}
