using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>What <c>rollout</c> or <c>scenario</c> was asked to do.</summary>
/// <param name="Runs">One for each repeat.</param>
internal sealed record SeriesRequest(IReadOnlyList<RolloutRequest> Runs)
{
    public BaseBuild? Against { get; init; }

    /// <summary>The cause that is looked for; null if there is no particular one.</summary>
    public SoughtCause? Sought { get; init; }

    /// <summary>The rates of the run whose plan is replayed; null for any other plan.</summary>
    public CauseRates? Rates { get; init; }

    /// <summary>The replay on the build that showed the cause; null if that build is gone or has changed.</summary>
    public RolloutRequest? OnBadBuild { get; init; }

    /// <summary>Whether the user chose the number of runs.</summary>
    public bool HasFixedLength { get; init; }

    /// <summary>Records the rate of the sought cause on one build, if that has it.</summary>
    public void RecordRate(IReadOnlyCollection<RunSample> runs)
    {
        if (Sought?.Count(runs) is { Shown: > 0 } tally)
            Rates?.Add(Sought.Name, tally.Shown, tally.Runs);
    }
}
