namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>The benchmark's load types, in warm-up order. The names appear in the Go benchmark output.</summary>
internal enum CostLoad
{
    Write,
    Read,
    SmallWrite,

    /// <summary>Writes at a fixed rate, each timed from when it was due.</summary>
    ScheduledWrite,
}
