using System.Diagnostics;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>Sends a request file to two builds, round by round, until it is clear whether both have its bug.</summary>
internal static class PairedRequests
{
    /// <summary>The chance that a bug of both builds is blamed on the newer.</summary>
    private const double Significance = 0.001;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>Returns null if the file does not decide, or a build does not start.</summary>
    public static async Task<ComparedCause?> CompareAsync(
        string path, RolloutRequest candidate, RolloutRequest earlier, CancellationToken stop)
    {
        var file = RequestFile.Parse(await File.ReadAllTextAsync(path, CancellationToken.None), path);
        await using var ours = new RequestCluster(candidate.Subject, candidate.Plan.Settings);
        await using var theirs = new RequestCluster(earlier.Subject, earlier.Plan.Settings);
        var clock = Stopwatch.StartNew();
        try
        {
            return await DecideAsync(
                Path.GetFileName(path), () => SendAsync(ours), () => SendAsync(theirs), () => clock.Elapsed < Limit);
        }
        catch (Exception failure) when (failure is OperationCanceledException or IOException
            || QuietRuns.IsUnusableBuild(failure))
        {
            return null;
        }

        // An exit of the node is another bug than the wrong answer.
        async Task<Verdict> SendAsync(RequestCluster cluster) =>
            await new RequestTrial(file, cluster) { Rounds = 1 }.RunAsync(stop) is var result
            && await cluster.Open(file).FindExitAsync(waits: false, stop) is null
                ? result.Verdict
                : Verdict.Unknown;
    }

    /// <param name="ours">Sends one round to the newer build.</param>
    /// <param name="theirs">Sends one round to the earlier build.</param>
    internal static async Task<ComparedCause?> DecideAsync(
        string name, Func<Task<Verdict>> ours, Func<Task<Verdict>> theirs, Func<bool> hasTime)
    {
        var (candidate, earlier) = (default(Tally), default(Tally));
        while (candidate.Runs < Statistics.MaxRepeats && hasTime())
        {
            var round = await Task.WhenAll(ours(), theirs());
            if (round.Contains(Verdict.Unknown))
                return null;
            (candidate, earlier) = (Add(candidate, round[0]), Add(earlier, round[1]));
            if (earlier.Shown > 0 && candidate.Shown > 0)
                return new(name, CauseStatus.Shared, candidate, earlier);
            if (Statistics.Fisher(candidate, earlier) <= Significance)
                return new(name, CauseStatus.New, candidate, earlier);
        }

        return null;

        static Tally Add(Tally sum, Verdict round) =>
            new(sum.Shown + (round == Verdict.Invalid ? 1 : 0), sum.Runs + 1, Findings: 1);
    }
}
