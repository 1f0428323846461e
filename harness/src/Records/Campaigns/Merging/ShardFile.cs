using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>
/// Reads and writes a campaign's <c>shard.json</c> and <c>verdicts/</c>. With the journal, they allow merging on
/// another machine without the run folders.
/// </summary>
internal static class ShardFile
{
    private const int CurrentVersion = 1;

    internal static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower) },
    };

    /// <param name="shared">Values that must match across shards, keyed by display name.</param>
    public static void Write(CampaignFolder folder, Campaign campaign, Shard shard, IReadOnlyDictionary<string, string> shared)
    {
        var content = new Content(
            CurrentVersion,
            campaign.Name,
            new ShardOrigin(shard, shared),
            campaign.IsComplete,
            campaign.AcceptsKnown,
            [.. campaign.Waivers.Names],
            [.. campaign.KnownIssues.Select(Issue.Store)],
            campaign.Unsupported,
            [.. campaign.Runs.Select(run => Store(run, null)), .. campaign.Skipped.Select(run => Store(run.Run, run.Reason))],
            campaign.NeedsEveryRun,
            campaign.RequiredPromises,
            campaign.Unconfirmed);
        AtomicFile.Write(PathIn(folder), stream => JsonSerializer.Serialize(stream, content, Options));
    }

    /// <summary>Copies the verdict of a run into the campaign's folder.</summary>
    public static void KeepVerdict(CampaignFolder folder, RunFolder run)
    {
        var copy = RunLocator.VerdictCopy(folder, run.Root);
        Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
        AtomicFile.Write(copy, stream => stream.Write(File.ReadAllBytes(run.Verdict)));
    }

    internal static string PathIn(CampaignFolder folder) => Path.Combine(folder.Root, "shard.json");

    /// <exception cref="JsonException">The file is damaged, or of a later version.</exception>
    internal static StoredShard Read(CampaignFolder folder, ImmutableArray<Fault> faults)
    {
        var path = PathIn(folder);
        var bytes = File.ReadAllBytes(path);
        using var document = JsonDocument.Parse(bytes);
        if (document.RootElement.GetProperty("version").GetInt32() > CurrentVersion)
            throw new JsonException("a newer suite wrote it.");
        var content = StoredJson.Parse<Content>(bytes, Options);
        var campaign = new Campaign(content.Name, content.Complete, [.. content.Runs.Where(run => run.Skipped is null).Select(Restore)])
        {
            Skipped = [.. content.Runs.Where(run => run.Skipped is not null).Select(run => new SkippedRun(Restore(run), run.Skipped!))],
            Unsupported = content.Unsupported,
            Waivers = new Waivers([.. content.Waivers]),
            KnownIssues = [.. content.KnownIssues.Select(issue => issue.Restore())],
            AcceptsKnown = content.AcceptsKnown,
            NeedsEveryRun = content.NeedsEveryRun,
            RequiredPromises = content.RequiredPromises ?? [],
            Unconfirmed = content.Unconfirmed ?? [],
        };
        var outcomes =
            from entry in RunLocator.Entries(folder)
            join run in campaign.Runs on entry.Id equals run.Id
            select RunLocator.Outcome(folder, run, entry) with { AcceptsKnown = campaign.AcceptsKnown };
        return new StoredShard(
            folder, content.Origin, new CampaignResult(campaign, [.. outcomes]).WithComparisons(folder));

        CampaignRun Restore(Run run) => run.Restore(path, faults);
    }

    internal static Run Store(CampaignRun run, Untested? skipped) => new(
        run.Name, run.Driver, run.Command, skipped, JsonSerializer.Deserialize<JsonElement>(PlanFile.Bytes(run.Plan)))
    {
        IsOpen = run.IsOpen,
    };

    private sealed record Content(
        int Version,
        string Name,
        ShardOrigin Origin,
        bool Complete,
        bool AcceptsKnown,
        ImmutableArray<string> Waivers,
        ImmutableArray<Issue> KnownIssues,
        ImmutableArray<Untested> Unsupported,
        ImmutableArray<Run> Runs,
        bool NeedsEveryRun = false,
        ImmutableArray<string>? RequiredPromises = null,
        ImmutableArray<string>? Unconfirmed = null);

    private sealed record Issue(string Id, string Link, string? Scenario)
    {
        public string? Summary { get; init; }

        public ImmutableArray<string>? Breaks { get; init; }

        public ImmutableArray<Harm>? Harm { get; init; }

        public IssueNeeds? Needs { get; init; }

        public string? Root { get; init; }

        public static Issue Store(KnownIssue issue) => new(issue.Id, issue.Link, issue.Scenario)
        {
            Summary = issue.Summary,
            Breaks = IssuePromises.List(issue),
            Harm = issue.AllHarms,
            Needs = issue.Needs,
            Root = issue.Root,
        };

        /// <summary>
        /// Converts back to a known issue. Takes the harms and broken guarantees from the shipped list if an older file
        /// lacks them.
        /// </summary>
        public KnownIssue Restore()
        {
            var shipped = KnownIssueFile.ShippedIssues.FirstOrDefault(one => one.Id == Id && one.Link == Link);
            var source = shipped is null || (Harm is not null && Breaks is not null) ? this : Store(shipped);
            return new(Id, Link)
            {
                Scenario = Scenario,
                Summary = source.Summary,
                Breaks = source.Breaks ?? [],
                Harms = source.Harm ?? [],
                Needs = source.Needs,
                Root = source.Root,
            };
        }
    }

    internal sealed record Run(string Name, string Driver, string Command, Untested? Skipped, JsonElement Plan)
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsOpen { get; init; }

        public CampaignRun Restore(string path, ImmutableArray<Fault> faults) =>
            new(Name, Driver, PlanFile.Parse(JsonSerializer.SerializeToUtf8Bytes(Plan), path, faults), Command)
            {
                IsOpen = IsOpen,
            };
    }
}
