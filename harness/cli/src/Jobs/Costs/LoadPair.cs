namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>What both clusters did under one load in one round.</summary>
internal sealed record LoadPair(CostLoad Load, LoadTotals Baseline, LoadTotals Candidate);
