using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Twins;

/// <summary>Starts two clusters, compares their answers, and prints and stores the report.</summary>
internal static class TwinSession
{
    public static async Task<TwinReport> RunAsync(
        TwinRequest request, string folder, TextWriter output, CancellationToken stop)
    {
        var report = request.BeginReport();
        await output.WriteLineAsync($"Comparing the answers of {report.Candidate} and {report.Baseline} for at least "
            + $"{(int)request.Duration.TotalSeconds} s: {ErrorLine.Of(request.Node.Node)}, seed {request.Seed}");
        using var disks = TemporaryFolder.Create("twins");
        await using var baseline =
            new ClusterTwin(request.Base ?? request.Node, request.BaselineSettings, Path.Combine(disks.Path, "a"));
        await using var candidate = new ClusterTwin(request.Node, request.Settings, Path.Combine(disks.Path, "b"));
        var clusters = await Task.WhenAll(baseline.OpenAsync(stop), candidate.OpenAsync(stop));
        var byLack = request.Tables.ToLookup(table => clusters[0].Abilities.MissingProtocols.Contains(table.Protocol));
        var time = TimeProvider.System;
        var redis = new RedisOracle(Environment.GetEnvironmentVariable("PATH"));
        var comparison = new TwinComparison(new TwinPair(baseline, candidate, time), [.. byLack[false]], time)
        {
            Avoided = request.Settings.Avoid
                .SelectMany(avoided => avoided.Commands, (avoided, command) => (avoided.Issue, Command: command))
                .ToLookup(one => one.Command, one => one.Issue, StringComparer.OrdinalIgnoreCase),
            Judge = new DifferenceJudge
            {
                Known = [.. request.Known.Where(issue => issue.IsExpectedOf(request.Node))],
                AskRedis = redis.AskAsync,
            },
            Added = new AddedRows(request.Added),
            Progress = line => output.WriteLine($"  {ErrorLine.Of(line)}"),
        };
        report = await comparison.RunAsync(report, request.Duration, stop);
        var lacks = byLack[true].Select(table => $"{table.Protocol}: the baseline does not have it");
        var notes = comparison.Added.Describe().Append(redis.Problem).OfType<string>();
        report = report with { NotCompared = [.. lacks, .. report.NotCompared], Notes = [.. notes] };
        report = request.Approved?.ApplyTo(report) ?? report;
        foreach (var (name, text) in request.Inputs)
            await File.WriteAllTextAsync(Path.Combine(folder, name), text, stop);
        foreach (var line in report.ListDetails())
            await output.WriteLineAsync(line);
        report.Write(folder);
        await output.WriteLineAsync($"\nDetails: {ErrorLine.Of(Path.Combine(folder, TwinReport.TextFileName))}");
        return report;
    }
}
