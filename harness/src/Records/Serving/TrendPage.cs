using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Trends;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>The data for the web UI's trends page, read from an archive.</summary>
/// <param name="Archive">The archive's address.</param>
/// <param name="Runs">The runs in the order of time.</param>
/// <param name="Causes">Since when, and until when, each cause has shown.</param>
/// <param name="Kinds">How the runs of each scenario ended.</param>
/// <param name="Speeds">How fast each phase was with each build.</param>
internal sealed record TrendPage(
    string Archive, ImmutableArray<TrendPage.Run> Runs, ImmutableArray<TrendPage.Cause> Causes, ImmutableArray<KindTrend> Kinds, ImmutableArray<SpeedTrend> Speeds)
{
    private const int MostRuns = 1_000;

    /// <summary>A note about the store's runs that the archive lacks; null if it has all.</summary>
    public string? Missing { get; init; }

    internal static async Task<TrendPage> ReadAsync(IArchive archive, string store, CancellationToken cancellationToken)
    {
        var runs = await archive.ReadRunsAsync(MostRuns, cancellationToken);
        return new TrendPage(
            archive.Address,
            [.. runs.Select(run => new Run(run.Folder, run.Started, RunKind.Of(run), VerdictName.Of(run.Verdict), run.Commit, [.. run.Causes.Select(cause => cause.Mechanism)])
            {
                Outcome = VerdictName.Of(run.Outcome),
            })],
            [
                .. from found in CauseTrend.Find(runs)
                   let cause = found.Trend
                   let title = cause.Uncovered == 0
                       ? IssueTitles.FindShipped(cause.KnownIssue, cause.KnownIssueLink)
                       : null
                   select new Cause(cause.Mechanism, title ?? cause.What, cause.Runs, cause.Since)
                   {
                       Signature = cause.Signature,
                       Identity = found.Identity,
                       Status = cause.Status,
                       KnownIssueLink = cause.KnownIssueLink,
                       ShownBy = [.. found.Runs],
                   },
            ],
            [.. KindTrend.Of(runs)],
            [.. SpeedTrend.Of(await archive.ReadSpeedsAsync(MostRuns, cancellationToken))])
        {
            Missing = UnarchivedRuns.Describe(store, runs, MostRuns),
        };
    }

    /// <summary>One run's marker in a trend chart.</summary>
    /// <param name="Id">Its folder in its store.</param>
    /// <param name="Kind">The row that it is in.</param>
    /// <param name="Causes">The mechanisms that it showed.</param>
    public sealed record Run(string Id, DateTimeOffset Started, string Kind, string Verdict, string? Commit, ImmutableArray<string> Causes)
    {
        /// <summary>The verdict reflected in the run's exit code.</summary>
        public string? Outcome { get; init; }
    }

    /// <summary>One failure cause's row in a trend chart.</summary>
    /// <param name="Since">How many runs of the same kind came after the last that showed it.</param>
    public sealed record Cause(string Mechanism, string What, int Runs, int Since)
    {
        public string? Signature { get; init; }

        /// <inheritdoc cref="CardCause.Identity"/>
        public string? Identity { get; init; }

        /// <inheritdoc cref="CauseTrend.Status"/>
        public string? Status { get; init; }

        /// <inheritdoc cref="CauseTrend.KnownIssueLink"/>
        public string? KnownIssueLink { get; init; }

        /// <summary>The indexes of the runs in which the cause occurred.</summary>
        public ImmutableArray<int> ShownBy { get; init; } = [];
    }
}
