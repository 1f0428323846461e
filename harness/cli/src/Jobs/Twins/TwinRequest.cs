using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>The builds, request tables and settings of a differential test.</summary>
internal sealed record TwinRequest(RunSubject Node, RunSubject? Base, Overrides Setup)
{
    /// <summary>
    /// The shortest duration at which minimum coverage is enforced. Shorter comparisons are smoke tests.
    /// </summary>
    public static readonly TimeSpan MinFullDuration = TimeSpan.FromMinutes(2);

    /// <summary>The time that the nightly's further requests may take beyond the duration.</summary>
    private static readonly TimeSpan NightlyTime = TimeSpan.FromMinutes(5);

    /// <summary>The usual time of the required lives on two cores: with processes, and in containers.</summary>
    public static readonly TimeSpan UsualLives = TimeSpan.FromMinutes(7), ContainerLives = TimeSpan.FromMinutes(9);

    /// <summary>The usual time of all of a nightly's lives.</summary>
    private static readonly TimeSpan NightlyLives = TimeSpan.FromMinutes(32);

    /// <summary>The build to compare with; null to compare the node with itself without encryption.</summary>
    public RunSubject? Base { get; init; } = Base is null ? null : Base with { IsBase = true };

    /// <summary>The requests to send. They decide the <see cref="Scope"/>.</summary>
    public required IReadOnlyList<RequestTable> Tables { get; init; }

    public ComparisonScope Scope => (Tables, Base) switch
    {
        ([], _) => ComparisonScope.Lives,
        (_, null) => ComparisonScope.Encryption,
        _ => ComparisonScope.Builds,
    };

    /// <summary>The rows that users' files have added to the tables.</summary>
    public IReadOnlyList<RowOrigin> Added { get; init; } = [];

    public required TimeSpan Duration { get; init; }

    public ulong Seed { get; init; } = 1;

    /// <summary>Whether any difference from the base fails.</summary>
    public bool NeedsSameAnswers { get; init; }

    /// <summary>Whether to send generated variants after the tables' literal rows.</summary>
    public bool Derives { get; init; } = true;

    /// <summary>Whether to include requests that are slow or depend on the storage layout.</summary>
    public bool SendsAll { get; init; }

    /// <summary>
    /// Whether every table section, the startup tests and some generated sequences are sent even after time is up.
    /// </summary>
    public bool HasMinimum => Base is not null && Duration >= MinFullDuration;

    /// <summary>Whether the comparison ends early once all requests are sent.</summary>
    public bool EndsWhenSent { get; init; }

    /// <inheritdoc cref="TwinComparison.EndsAtMinimum"/>
    public bool EndsAtMinimum { get; init; }

    /// <summary>The candidate's features; null if it has yet to be probed.</summary>
    public FeatureSurvey? Features { get; init; }

    /// <summary>The cache folder for the base build's responses; null for no caching.</summary>
    public string? BaseFolder { get; init; }

    /// <summary>The known issues, including fixed ones, used to identify the bug that a change fixes.</summary>
    public KnownIssueChoice Catalogue { get; init; } = KnownIssueChoice.Nothing;

    /// <summary>Looks up a known issue's request file, returning null if it has none.</summary>
    public Func<KnownIssue, RequestFile?> FindRequests { get; init; } = _ => null;

    /// <summary>The protocols whose source the change touches.</summary>
    public IReadOnlyCollection<string> Touched { get; init; } = [];

    /// <summary>Is called with each failure when it is proven or shrunk, and with the report so far.</summary>
    public Action<TwinDifference, TwinReport>? Proven { get; init; }

    /// <summary>The time budget for lives, in addition to that of the requests; zero for none.</summary>
    public TimeSpan LivesDuration => Scope == ComparisonScope.Lives ? Duration
        : Scope == ComparisonScope.Builds && Tables.Any(table => table.Protocol == RequestTable.Admin)
            ? Duration * 2 / 3
        : TimeSpan.Zero;

    /// <inheritdoc cref="LifeComparison.MayOverrun"/>
    public bool LivesMayOverrun => Duration >= MinFullDuration;

    /// <summary>
    /// The time limit of guard cases; null for none. A step in containers takes seconds, so all cases would take over
    /// half an hour there.
    /// </summary>
    public TimeSpan? GuardTime => Node.Driver == RunSubject.DockerDriver ? TimeSpan.FromMinutes(3) : null;

    /// <inheritdoc cref="LifeComparison.Limit"/>
    public TimeSpan? LivesLimit { get; init; }

    /// <inheritdoc cref="LifeComparison.Failed"/>
    public IReadOnlyList<Life> FailedLives { get; init; } = [];

    /// <summary>
    /// Whether other work may run beside the comparison. A short one would cover less, and containers keep a Docker
    /// Engine busy.
    /// </summary>
    public bool LeavesRoom =>
        Node.Driver != RunSubject.DockerDriver && (LivesDuration == TimeSpan.Zero || LivesMayOverrun);

    /// <inheritdoc cref="TwinComparison.ExtraTime"/>
    public TimeSpan ExtraTime => SendsAll ? NightlyTime : TimeSpan.Zero;

    /// <summary>The usual time of the lives alone. The required ones may take longer than their budget.</summary>
    public TimeSpan ExpectedLivesDuration => !LivesMayOverrun || LivesDuration == TimeSpan.Zero ? LivesDuration
        : GuardTime is null && LivesLimit is { } limit ? new[] { limit, NightlyLives }.Min()
        : new[] { LivesDuration, GuardTime is null ? UsualLives : ContainerLives }.Max();

    public TimeSpan ExpectedRequestsDuration =>
        Scope == ComparisonScope.Lives ? TimeSpan.Zero : EndsAtMinimum ? Duration / 6 : Duration + ExtraTime;

    public TimeSpan ExpectedDuration => ExpectedLivesDuration + ExpectedRequestsDuration;

    public bool AllowsSharedExits { get; init; }

    public ApprovedChanges? Approved { get; init; }

    public IReadOnlyList<KnownIssue> Known { get; init; } = [];

    /// <summary>The texts of the user's files, by the names under which they are kept with the report.</summary>
    public IReadOnlyList<(string Name, string Text)> Inputs { get; init; } = [];

    /// <summary>
    /// The candidate's settings: one Raft group, as the Raft envelope requires, and rare snapshots to save time.
    /// </summary>
    public PlanSettings Settings =>
        Setup.ApplyTo(RandomPlans.Defaults with { SnapshotCount = 200_000 }) with { Groups = null, KekSeed = Seed };

    /// <summary>
    /// The baseline's settings. Without a base build, encryption is off. With one, any planted defect is removed,
    /// because the defect simulates the change under test.
    /// </summary>
    public PlanSettings BaselineSettings =>
        Base is null ? Settings with { Unencrypted = true } : Settings with { Defect = null };

    public TwinReport BeginReport() => Scope == ComparisonScope.Encryption
        ? new(TwinReport.Clear, "encrypted", Seed)
        : new("base", "candidate", Seed)
        {
            AllowsChanges = !NeedsSameAnswers,
            AllowsSharedExits = AllowsSharedExits,
        };

    /// <summary>Returns the report that stands until the comparison ends. A nightly has one of each scope.</summary>
    public TwinReport ReportInterruption() => BeginReport() with
    {
        Doubts = [Scope == ComparisonScope.Lives ? "its lives were interrupted" : "it was interrupted"],
    };
}
