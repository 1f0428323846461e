using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>The smallest plan that was found.</summary>
/// <param name="Plan">The plan; the one that was given if none is smaller.</param>
/// <param name="Shown">How many of its last runs showed the cause.</param>
/// <param name="Runs">How many of them there were: those that made it the smallest do not count, for they were chosen.</param>
public sealed record ShrinkResult(Plan Plan, int Shown, int Runs)
{
    /// <summary>Whether the budget or a stop ended the search or the measurement before it was done.</summary>
    public bool IsCutShort { get; init; }

    /// <summary>Whether any run showed the cause, also if the budget left no time to measure the result.</summary>
    public bool IsReproduced { get; init; }

    /// <summary>The part of the runs that showed the cause, from 0 to 1.</summary>
    public double Share => Runs == 0 ? 0 : (double)Shown / Runs;
}
