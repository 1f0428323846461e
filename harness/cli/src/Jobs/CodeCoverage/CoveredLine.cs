namespace Elastickv.Jepsen.Cli.Jobs.CodeCoverage;

/// <summary>The branches that begin on one line of a node's source.</summary>
internal sealed record CoveredLine(string File, string Function, int Line, int Branches, int Executed);
