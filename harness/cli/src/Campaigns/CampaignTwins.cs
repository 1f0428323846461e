using System.CommandLine;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Projects;
using Elastickv.Jepsen.Cli.Repro;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Twins;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Compares answers in one shard of a campaign, beside its first runs or after the last.</summary>
internal sealed class CampaignTwins(TwinRequest? request, TextWriter output) : IAsyncDisposable
{
    private static readonly TimeSpan MinNightlyBudget = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(25), MaxNightly = TimeSpan.FromMinutes(10);

    /// <summary>On fewer cores, runs beside the comparison take over twice as long.</summary>
    private const int CoresForBoth = 3;

    private Task<TwinReport?> _early = Task.FromResult<TwinReport?>(null);
    private CancellationTokenSource? _end;

    /// <summary>Whether it begins with the first runs, in addition to the jobs.</summary>
    public bool RunsEarly { get; init; }

    /// <summary>The store that keeps the answers of the base; null to keep none.</summary>
    public string? Store { get; init; }

    public BaseBuild? Against { get; init; }

    public Func<TwinRequest, string, TextWriter, CancellationToken, Task<TwinReport>> Compare { get; init; } =
        TwinSession.RunAsync;

    /// <summary>The time that it takes after the last run.</summary>
    public TimeSpan Afterwards => request is null || RunsEarly ? TimeSpan.Zero : request.Duration;

    /// <exception cref="BadInputException">An option is wrong, or is given to a campaign without twins.</exception>
    public static CampaignTwins Read(ParseResult parsed, TwinOptions options, string name, CampaignOrder order)
    {
        // The promise needs the comparison of encrypted and clear, and a campaign has only one.
        var usesBase = name == CampaignCatalogue.PullRequest || (name == CampaignCatalogue.Nightly
            && !order.Campaign.RequiredPromises.Contains(AnswerPromise.Unchanged.Id));
        var (subject, against) = (order.Subjects[0], usesBase ? order.Against : null);
        var files = subject.Requests;
        var asked = options.Read(parsed, files, subject.Node, against?.Node, subject.SetupFor(scenario: null)) with
        {
            Known = order.KnownIssues.Issues,
            Touched = TwinSchedule.FindTouched(order.Change?.Paths ?? []),
            AllowsSharedExits = against is not null,
            SendsAll = name == CampaignCatalogue.Nightly,
            EndsWhenSent = name == CampaignCatalogue.PullRequest,
            Catalogue = order.KnownIssues,
            FindRequests = new ReproFiles(order.KnownIssues).FindRequests,
        };
        var runsEarly = name == CampaignCatalogue.PullRequest && order is { Jobs: > 1, IsSeparate: false }
            && Environment.ProcessorCount >= CoresForBoth;
        var chosen = name switch
        {
            CampaignCatalogue.PullRequest when against is not null && order.IsSeparate =>
                asked with { Duration = Clamp(order.Budget, MaxNightly) },
            CampaignCatalogue.PullRequest when against is not null => asked with
            {
                Duration = Clamp(order.Budget * 0.3, runsEarly ? asked.Duration : TwinRequest.MinFullDuration),
            },
            _ when against is not null => asked with { Duration = Clamp(order.Budget / 10, MaxNightly) },
            _ when asked.Settings.Unencrypted => null,
            CampaignCatalogue.Gate => asked with { Derives = false },
            CampaignCatalogue.Nightly when order.Budget >= MinNightlyBudget => asked with
            {
                Seed = order.AllRuns.Select(run => run.Plan.Seed).DefaultIfEmpty().Max(),
                Duration = Clamp(order.Budget / 10, MaxNightly),
            },
            _ => null,
        };
        var needsTwins = options.All.Any(option => ProjectOptions.IsTyped(parsed, option))
            || (files.AreTyped && !order.AllRuns.Any(run => files.AreSentBy(run.Plan)));
        if (chosen is null && needsTwins)
        {
            throw new BadInputException(
                "this campaign compares no answers: leave out --requests, or run twins, or rollout --dense for races.");
        }

        return new(order.ComparesAnswers ? chosen : null, parsed.InvocationConfiguration.Output)
        {
            RunsEarly = runsEarly,
            Store = order.Store,
            Against = against,
        };

        static TimeSpan Clamp(TimeSpan share, TimeSpan most) =>
            share < TimeSpan.Zero ? most : new(Math.Clamp(share.Ticks, MinDuration.Ticks, most.Ticks));
    }

    /// <summary>The budget of the runs that share the machine with it, so that it crowds none of them out.</summary>
    public TimeSpan Extend(TimeSpan budget) =>
        request is not null && RunsEarly && budget != Timeout.InfiniteTimeSpan ? budget + request.Duration : budget;

    /// <summary>Called before the first run.</summary>
    /// <returns>A task that ends when the runs have the machine to themselves.</returns>
    public Task BeginAsync(CampaignFolder folder, CancellationToken stop)
    {
        if (request is null || !RunsEarly)
            return Task.CompletedTask;
        output.WriteLine("comparing the answers of candidate and base beside the first runs");
        _end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var end = _end.Token;
        _early = Task.Run(() => TryCompareAsync(request, folder, TextWriter.Null, end), CancellationToken.None);
        return _early;
    }

    /// <summary>Called after the last run. A gate that must be resumed compares when its runs are done.</summary>
    public async Task FinishAsync(CampaignResult result, CampaignFolder folder, CancellationToken stop)
    {
        if (request is null || result.IsFailure
            || (!result.Left.IsEmpty
                && (stop.IsCancellationRequested || (request.Base is null && result.Campaign.NeedsEveryRun))))
        {
            await AbandonAsync();
            File.Delete(Path.Combine(folder.Root, TwinReport.FileName));
            File.Delete(Path.Combine(folder.Root, TwinReport.TextFileName));
            return;
        }

        await output.WriteLineAsync();

        // The load of the runs may be what left it undecided, so it is then repeated alone.
        if (await WaitForEarlyAsync() is not { Verdict: not Verdict.Unknown } report)
        {
            await TryCompareAsync(request, folder, output, stop);
            return;
        }

        await output.WriteLineAsync($"The answers of {report.Candidate} and {report.Baseline}, seed {report.Seed}:");
        foreach (var line in report.ListDetails())
            await output.WriteLineAsync(line);
        await output.WriteLineAsync($"\nDetails: {ErrorLine.Of(Path.Combine(folder.Root, TwinReport.TextFileName))}");
    }

    /// <summary>Removes the clusters of a comparison that is still going on.</summary>
    public async ValueTask DisposeAsync()
    {
        await AbandonAsync();
        _end?.Dispose();
    }

    private async Task AbandonAsync()
    {
        if (_end is not null)
            await _end.CancelAsync();
        await ((Task)_early).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<TwinReport?> WaitForEarlyAsync()
    {
        await using var waiting = Heartbeat.Start("comparing answers", Console.Error);
        return await _early;
    }

    /// <summary>Null if it did not come to an end. The folder has a report in either case.</summary>
    private async Task<TwinReport?> TryCompareAsync(
        TwinRequest asked, CampaignFolder folder, TextWriter progress, CancellationToken stop)
    {
        // This stays if the suite is stopped or killed meanwhile, so that a merge cannot pass without the comparison.
        (asked.BeginReport() with { Doubts = ["it was interrupted"] }).Write(folder.Root);
        try
        {
            stop.ThrowIfCancellationRequested();
            if (Store is not null && Against is { } build)
            {
                var key = await BuildKey.FindAsync(build, engine: null, stop);
                asked = asked with { BaseFolder = BuildKey.NameFolder(Store, key) };
            }

            return await Compare(asked, folder.Root, progress, stop);
        }
        catch (Exception failure) when (failure
            is ClusterException or NodeFlagsException or EngineException or IOException or OperationCanceledException)
        {
            if (!stop.IsCancellationRequested)
                (asked.BeginReport() with { Doubts = [ErrorLine.Of(failure.Message)] }).Write(folder.Root);
            return null;
        }
    }
}
