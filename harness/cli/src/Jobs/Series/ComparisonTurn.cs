namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>A scheduled run of one plan on either the base or the candidate.</summary>
internal sealed record ComparisonTurn(PairedRuns Runs, bool IsBase)
{
    public string Build => IsBase ? "base" : "candidate";

    /// <summary>How many runs of the plan this build has finished.</summary>
    public int Finished => (IsBase ? Runs.Base : Runs.Candidate).Count;
}
