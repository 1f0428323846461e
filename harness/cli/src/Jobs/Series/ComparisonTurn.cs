namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>One run that a comparison asks for: its plan, on the base or on the candidate.</summary>
internal sealed record ComparisonTurn(PairedRuns Runs, bool IsBase)
{
    public string Build => IsBase ? "base" : "candidate";

    /// <summary>How many runs of the plan this build has finished.</summary>
    public int Finished => (IsBase ? Runs.Base : Runs.Candidate).Count;
}
