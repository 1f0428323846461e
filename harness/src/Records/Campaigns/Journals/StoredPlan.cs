using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>A <see cref="Campaign"/> as a journal and <c>shard.json</c> have it.</summary>
internal sealed record StoredPlan(
    int Version,
    string Name,
    bool Complete,
    bool AcceptsKnown,
    ImmutableArray<string> Waivers,
    ImmutableArray<KnownIssue> KnownIssues,
    ImmutableArray<Untested> Unsupported,
    ImmutableArray<StoredPlan.Run> Runs)
{
    public const int CurrentVersion = 1;

    public bool NeedsEveryRun { get; init; }

    public ImmutableArray<string>? RequiredPromises { get; init; }

    public ImmutableArray<string>? Unconfirmed { get; init; }

    public ImmutableArray<string> Impossible { get; init; } = [];

    public ImmutableArray<RunSubject> Subjects { get; init; } = [];

    public DateTimeOffset? Started { get; init; }

    public static StoredPlan Of(Campaign campaign) => new(
        CurrentVersion,
        campaign.Name,
        campaign.IsComplete,
        campaign.AcceptsKnown,
        [.. campaign.Waivers.Names],
        campaign.KnownIssues,
        campaign.Unsupported,
        [.. campaign.Runs.Select(run => Run.Of(run)), .. campaign.Skipped.Select(one => Run.Of(one.Run, one.Reason))])
    {
        NeedsEveryRun = campaign.NeedsEveryRun,
        RequiredPromises = campaign.RequiredPromises,
        Unconfirmed = campaign.Unconfirmed,
        Impossible = campaign.Impossible,
        Subjects = campaign.Tested.Subjects,
        Started = campaign.Tested.Started,
    };

    public Campaign Restore() => new(Name, Complete, Runs: [])
    {
        Runs = [.. from run in Runs where run.Skipped is null select run.Restore()],
        Skipped =
            [.. from run in Runs where run.Skipped is not null select new SkippedRun(run.Restore(), run.Skipped!)],
        Unsupported = Unsupported,
        Waivers = new([.. Waivers]),
        KnownIssues = KnownIssues,
        AcceptsKnown = AcceptsKnown,
        NeedsEveryRun = NeedsEveryRun,
        RequiredPromises = RequiredPromises ?? [],
        Unconfirmed = Unconfirmed ?? [],
        Impossible = Impossible,
        Tested = new(Subjects, Started),
    };

    internal sealed record Run(string Name, string Driver, string Command, Untested? Skipped, Plan Plan)
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsOpen { get; init; }

        public static Run Of(CampaignRun run, Untested? skipped = null) =>
            new(run.Name, run.Driver, run.Command, skipped, run.Plan) { IsOpen = run.IsOpen };

        public CampaignRun Restore() => new(Name, Driver, Plan, Command) { IsOpen = IsOpen };
    }
}
