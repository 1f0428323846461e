namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>The loads of a round, in the order of the warm-up. The names are those of the Go benchmarks.</summary>
internal enum CostLoad
{
    Write,
    Read,
    SmallWrite,

    /// <summary>Writes at a fixed rate, each timed from when it was due.</summary>
    ScheduledWrite,
}
