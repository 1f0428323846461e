using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>The runs requested by <c>rollout</c> or <c>scenario</c>, with comparison and bisection settings.</summary>
/// <param name="Runs">One for each repeat.</param>
internal sealed record SeriesRequest(IReadOnlyList<RolloutRequest> Runs)
{
    public BaseBuild? Against { get; init; }

    public Waivers Waivers { get; init; } = Waivers.None;

    /// <summary>The cause that is looked for; null if there is no particular one.</summary>
    public SoughtCause? Sought { get; init; }

    /// <summary>The recorded reproduction rates of the replayed run; null for other plans.</summary>
    public CauseRates? Rates { get; init; }

    /// <summary>The replay on the build that showed the cause; null if that build is gone or has changed.</summary>
    public RolloutRequest? OnBadBuild { get; init; }

    /// <summary>Whether the user chose the number of runs.</summary>
    public bool HasFixedLength { get; init; }

    /// <summary>Records the target cause's reproduction rate, if any run showed it.</summary>
    public void RecordRate(IReadOnlyCollection<RunSample> runs)
    {
        if (Sought?.Count(runs) is { Shown: > 0 } tally)
            Rates?.Add(Sought.Name, tally.Shown, tally.Runs);
    }
}
