using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>The plan chosen by the shrinker, and how reliably it reproduces the failure.</summary>
/// <param name="Plan">The plan; the one that was given if none is smaller.</param>
/// <param name="Shown">The number of measurement runs that reproduced the failure.</param>
/// <param name="Runs">The number of measurement runs. Search runs are excluded to avoid selection bias.</param>
internal sealed record ShrinkResult(Plan Plan, int Shown, int Runs)
{
    /// <summary>Whether the budget or a stop ended the search or the measurement before it was done.</summary>
    public bool IsCutShort { get; init; }

    /// <summary>Whether any run reproduced the failure, even if there was no time to measure the result.</summary>
    public bool IsReproduced { get; init; }

    /// <summary>The fraction of measurement runs that reproduced the failure.</summary>
    public double Share => Runs == 0 ? 0 : (double)Shown / Runs;
}
