namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A row of a run's table of failed and slow requests.</summary>
/// <param name="Reason">Such as <c>fault</c> or <see cref="Unexplained"/>.</param>
/// <param name="Detail">Which fault, step, refusal or known issue.</param>
/// <param name="Failed">How many requests failed.</param>
/// <param name="Slow">How many succeeded late.</param>
/// <param name="Error">An example of the most frequent error.</param>
internal sealed record RequestCount(string Reason, string Detail, int Failed, int Slow, string? Error = null)
{
    public const string Unexplained = "unexplained";

    /// <summary>Whether this row's failed requests count against the run, unless a known issue explains them.</summary>
    internal bool IsOpen => Failed > 0 && Reason is Unexplained or "starved-machine";
}
