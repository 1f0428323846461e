namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>The measurements of both clusters for one load in one round.</summary>
internal sealed record LoadPair(CostLoad Load, LoadTotals Baseline, LoadTotals Candidate);
