using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>The node build under test and how it is started.</summary>
/// <param name="Machine">The machine's fault-injection capabilities.</param>
/// <param name="Node">The binary or image.</param>
internal sealed record CampaignSubject(DriverChoice Driver, MachineAbilities Machine, RunSubject Node)
{
    /// <summary>The options that change how every node is started.</summary>
    public Overrides Setup { get; init; } = Overrides.None;

    public RequestFiles Requests { get; init; } = new([]);

    public KnownIssueChoice Known { get; init; } = KnownIssueChoice.Nothing;

    /// <summary>What the node supports; null if it was not probed.</summary>
    public NodeSupport? Support { get; init; }

    /// <summary>Election timings shared by a campaign's runs; null if each run measures its own.</summary>
    public ElectionTimes? Elections { get; init; }

    public FeatureSet Features => Setup.ApplyTo(RandomPlans.Defaults).Tuning.Features;

    public string DriverName => Node.Driver;

    /// <summary>The node build as runs record it, including its known-issue lists.</summary>
    public RunSubject Recorded => Known.RecordIn(Node);

    /// <summary>Returns the <c>rollout</c> or <c>scenario</c> arguments that select this build and setup.</summary>
    /// <param name="upgrades">Whether the run begins on the previous build.</param>
    public IEnumerable<string> GetReplayArguments(bool upgrades) =>
    [
        .. ReplayCommand.Options(upgrades ? Recorded : Recorded with { Previous = null }),
        .. Setup.Arguments,
    ];

    /// <param name="scenario">The scenario whose own known issues are not avoided; null to avoid all.</param>
    public Overrides SetupFor(string? scenario) => Setup.Avoiding(Known.FindAvoidances(Node, scenario));

    /// <summary>Returns the build and its set-up, for the trials of listed bugs.</summary>
    public RolloutRequest CreateTrialRequest(string store) =>
        CreateRequest(NodeSupport.EmptyPlan(Setup.ApplyTo(RandomPlans.Defaults)), NodeSupport.FolderName, store);

    public RolloutRequest CreateRequest(Plan plan, string name, string store) => new()
    {
        Plan = plan,
        Driver = Driver,
        Engines = ImmutableSortedDictionary<string, EngineAddress>.Empty,
        Subject = Recorded,
        KnownIssues = Known,
        Store = store,
        Name = name,
    };
}
