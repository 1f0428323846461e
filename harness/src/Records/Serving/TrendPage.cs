using System.Collections.Immutable;
using System.ComponentModel;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Trends;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>What the page draws of an archive.</summary>
/// <param name="Archive">Where it is.</param>
/// <param name="Runs">The runs in the order of time.</param>
/// <param name="Causes">Since when, and until when, each cause has shown.</param>
/// <param name="Kinds">How the runs of each scenario ended.</param>
/// <param name="Speeds">How fast each phase was with each commit.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record TrendPage(
    string Archive, ImmutableArray<TrendPage.Run> Runs, ImmutableArray<TrendPage.Cause> Causes, ImmutableArray<KindTrend> Kinds, ImmutableArray<SpeedTrend> Speeds)
{
    /// <summary>So many runs fit into a picture.</summary>
    private const int MostRuns = 1_000;

    internal static async Task<TrendPage> ReadAsync(IArchive archive, CancellationToken cancellationToken)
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
                   select new Cause(cause.Mechanism, cause.What, cause.Runs, cause.Since)
                   {
                       Signature = cause.Signature,
                       Status = cause.Status,
                       KnownIssueLink = cause.KnownIssueLink,
                       ShownBy = [.. found.Runs],
                   },
            ],
            [.. KindTrend.Of(runs)],
            [.. SpeedTrend.Of(await archive.ReadSpeedsAsync(MostRuns, cancellationToken))]);
    }

    /// <summary>A run as a mark in a picture.</summary>
    /// <param name="Id">Its folder in its store.</param>
    /// <param name="Kind">The row that it is in.</param>
    /// <param name="Causes">The mechanisms that it showed.</param>
    public sealed record Run(string Id, DateTimeOffset Started, string Kind, string Verdict, string? Commit, ImmutableArray<string> Causes)
    {
        /// <summary>The verdict of its exit code.</summary>
        public string? Outcome { get; init; }
    }

    /// <summary>A cause as a row of a picture.</summary>
    /// <param name="Since">How many runs of the same kind came after the last that showed it.</param>
    public sealed record Cause(string Mechanism, string What, int Runs, int Since)
    {
        public string? Signature { get; init; }

        /// <inheritdoc cref="CauseTrend.Status"/>
        public string? Status { get; init; }

        /// <inheritdoc cref="CauseTrend.KnownIssueLink"/>
        public string? KnownIssueLink { get; init; }

        /// <summary>The indices of the runs that show it.</summary>
        public ImmutableArray<int> ShownBy { get; init; } = [];
    }
}
