using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Costs;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>
/// Compares a candidate's performance with a baseline, and confirms an exceeded budget on fresh clusters.
/// </summary>
/// <remarks>
/// <see cref="CostSeries"/> loads both clusters alternately, and <see cref="CostEstimator"/> bootstraps a confidence
/// interval for the ratio of each <see cref="CostMeasure"/>.
/// </remarks>
internal sealed class CostComparison(CostRequest request, TextWriter output)
{
    private readonly List<List<LoadPair>> _series = [];
    private CostReport _report = request.BeginReport();
    private CostSeries? _latest;

    /// <summary>
    /// Whether a failed measurement implicates the candidate: it had exceeded a budget, or only its cluster failed.
    /// </summary>
    public bool IsSuspect => _report.Status == BudgetStatus.Exceeded || _latest?.HasOnlyCandidateFailed == true;

    /// <summary>Prints the table, and writes <c>cost.json</c>, <c>cost.svg</c> and <c>cost.bench</c>.</summary>
    /// <exception cref="ClusterException">A cluster does not start or does not serve.</exception>
    public async Task<CostReport> RunAsync(string folder, CancellationToken stop)
    {
        output.WriteLine(
            $"Comparing {_report.Candidate} with {_report.Baseline} for {(int)request.Duration.TotalSeconds} s: "
            + $"3 nodes each, {request.Clients} clients on the leader, {request.ValueBytes}-byte values");
        await MeasureAsync(stop);
        if (_report.Status == BudgetStatus.Exceeded)
        {
            output.WriteLine($"So far, {_report.Describe()}. Confirming that on new clusters.");
            await MeasureAsync(stop);
        }

        foreach (var line in CostText.FormatTable(_report))
            output.WriteLine(line);
        _report.Write(folder);
        await File.WriteAllTextAsync(Path.Combine(folder, "cost.svg"), CostPlot.Draw(_report), stop);
        var benchmarks = CostText.FormatBenchmarks(_report, _series.SelectMany(pairs => pairs));
        await File.WriteAllLinesAsync(Path.Combine(folder, "cost.bench"), benchmarks, stop);
        return _report;
    }

    private async Task MeasureAsync(CancellationToken stop)
    {
        using var trial = ActiveTrial.BeginQuiet("the measurement of cost");
        using var folder = TemporaryFolder.Create("cost");
        await using var baseline = await StartAsync(
            request.Base is { } old ? old with { IsBase = true } : request.Node, request.BaselineSettings, "a");
        await using var candidate = await StartAsync(request.Node, request.Settings, "b");
        if (!request.BaselineSettings.Unencrypted)
            await baseline.EncryptAsync(stop);
        if (!request.Settings.Unencrypted)
            await candidate.EncryptAsync(stop);
        var series = _latest = new CostSeries(request, baseline, candidate, output);
        _series.Add(await series.RunAsync(stop));
        var ratios = request.Measures.Select(measure => CostEstimator.Estimate(measure, _series, series.Duration)
            ?? (measure.Budget is null ? null : throw new ClusterException($"{measure.Name} cannot be read here.")));
        _report = _report with
        {
            Rounds = _series.Sum(pairs => pairs.Count(pair => pair.Load == CostLoad.Write)),
            FailedRounds = _report.FailedRounds + series.FailedRounds,
            Ratios = [.. ratios.OfType<CostRatio>()],
        };

        // The Raft envelope needs a single group.
        Task<BenchCluster> StartAsync(RunSubject node, PlanSettings settings, string name) => BenchCluster.StartAsync(
            node, (settings with { Groups = null }).Tuning, settings.Defect, Path.Combine(folder.Path, name), stop);
    }
}
