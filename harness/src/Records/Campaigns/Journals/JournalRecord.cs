using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>One line of a command's journal: something that was planned, or has happened.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "record")]
[JsonDerivedType(typeof(Began), "begin"), JsonDerivedType(typeof(Ended), "end")]
[JsonDerivedType(typeof(Planned), "plan"), JsonDerivedType(typeof(Merged), "merge")]
[JsonDerivedType(typeof(TrialBegan), "start"), JsonDerivedType(typeof(TrialEnded), "trial")]
[JsonDerivedType(typeof(NodeBegan), "node-start"), JsonDerivedType(typeof(NodeEnded), "node-exit")]
[JsonDerivedType(typeof(Sighting), "sighting"), JsonDerivedType(typeof(Listed), "listed")]
[JsonDerivedType(typeof(RunBegan), "run-start"), JsonDerivedType(typeof(RunEnded), "run")]
[JsonDerivedType(typeof(Compared), "comparison"), JsonDerivedType(typeof(Answered), "answers")]
[JsonDerivedType(typeof(BugTested), "fixed-bug"), JsonDerivedType(typeof(Sorted), "last-good")]
[JsonDerivedType(typeof(Surveyed), "base-checks"), JsonDerivedType(typeof(Measured), "cost")]
[JsonDerivedType(typeof(Swept), "points"), JsonDerivedType(typeof(Carried), "open-runs")]
[JsonDerivedType(typeof(Shrunk), "requests"), JsonDerivedType(typeof(Reported), "stored-verdict")]
internal abstract record JournalRecord
{
    /// <param name="Id">Unique, and in the order of time.</param>
    /// <param name="Command">The arguments of the command; empty if a release did not store them.</param>
    internal sealed record Began(int Version, string Id, ImmutableArray<string> Command) : JournalRecord;

    /// <param name="IsOver">Whether the campaign will not be resumed.</param>
    /// <param name="Overdue">The needed work that a deadline or a signal has left.</param>
    /// <param name="Skipped">The stages that were left out after a failure.</param>
    internal sealed record Ended(bool IsOver, ImmutableArray<string> Overdue, ImmutableArray<string> Skipped)
        : JournalRecord;

    /// <summary>What a campaign needs. It is written again at the end, with what was planned on the way.</summary>
    /// <param name="Attempt">The name of the campaign's folder, which a resumed command shares.</param>
    internal sealed record Planned(Campaign Campaign, ShardOrigin Origin, string Attempt) : JournalRecord
    {
        public ImmutableArray<string> Stages { get; init; } = [];

        /// <summary>The id of the journal that this one resumes.</summary>
        public string? Previous { get; init; }

        /// <summary>Identifies the base and the last good build.</summary>
        public string? Base { get; init; }

        /// <summary>Identifies the planned runs of a release that did not store them.</summary>
        public string? RunsDigest { get; init; }
    }

    /// <summary>Says that the journals are meant to be a whole campaign, and what else that must fulfil.</summary>
    /// <param name="Issues">The entries of the newer <paramref name="Lists"/> of known issues.</param>
    internal sealed record Merged(
        ImmutableArray<string> Promises, ImmutableArray<string> Lists, ImmutableArray<KnownIssue> Issues)
        : JournalRecord;

    internal sealed record TrialBegan(int Trial, string Name, string? Folder) : JournalRecord;

    /// <param name="Judged">The keys of the sightings that it has expected, or has put into its result.</param>
    internal sealed record TrialEnded(int Trial, bool IsDone, ImmutableArray<string> Judged) : JournalRecord;

    internal sealed record NodeBegan(int Trial, string Node, bool IsBase) : JournalRecord;

    internal sealed record NodeEnded(int Trial, string Node, bool IsBase, int Code, bool IsRequested) : JournalRecord;

    /// <summary>An exit that the suite did not ask for, a crash, or grave harm. Each must be accounted for.</summary>
    /// <param name="Key">What is equal whenever the same thing is seen.</param>
    /// <param name="Place">The name of its trial.</param>
    internal sealed record Sighting(SightingKind Kind, string Key, string Text, string Place) : JournalRecord
    {
        public int Trial { get; init; }

        public bool IsBase { get; init; }

        /// <summary>Whether the disk proves it, so that only a base could excuse it.</summary>
        public bool IsProven { get; init; }

        /// <summary>Whether its trial tests nothing, so that no step can have expected it.</summary>
        public bool IsUnprovoked { get; init; }

        public string? Folder { get; init; }

        public ImmutableArray<string> Evidence { get; init; } = [];
    }

    /// <summary>Says that a sighting is a listed bug, which its reproduction has confirmed on the build.</summary>
    internal sealed record Listed(string Key, string Issue) : JournalRecord;

    internal sealed record RunBegan(CampaignRun Run, string Folder) : JournalRecord;

    /// <param name="Verdict">Null if the suite could not carry out the run.</param>
    internal sealed record RunEnded(CampaignRun Run, CampaignEntry Entry, RunVerdict? Verdict) : JournalRecord
    {
        /// <summary>Null if the plan says it.</summary>
        public bool? AcceptsKnown { get; init; }
    }

    /// <param name="Folder">The <see cref="RunLocator.Label"/> of the attempt that was compared.</param>
    internal sealed record Compared(string Run, string Folder, BuildComparison Comparison) : JournalRecord;

    /// <param name="IsLives">Whether it is of the lives that run without a comparison of answers.</param>
    internal sealed record Answered(bool IsLives, TwinReport Report) : JournalRecord
    {
        /// <summary>Whether it only adds a failure to the report before it.</summary>
        public bool IsAddition { get; init; }
    }

    internal sealed record BugTested(FixedBug Bug) : JournalRecord;

    internal sealed record Sorted(LastGoodResult Result) : JournalRecord;

    internal sealed record Surveyed(BaseSight Sight) : JournalRecord;

    internal sealed record Measured(CostReport Cost) : JournalRecord;

    internal sealed record Swept(PointReport Points) : JournalRecord;

    /// <summary>What earlier nights have left open.</summary>
    internal sealed record Carried(OpenRuns Open) : JournalRecord;

    /// <summary>The request file that shows a wrong answer.</summary>
    internal sealed record Shrunk(string Path) : JournalRecord;

    /// <summary>The verdict of a release without a journal, where its other files no longer explain it.</summary>
    internal sealed record Reported(Verdict Verdict) : JournalRecord;
}
