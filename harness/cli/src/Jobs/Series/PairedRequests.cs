using System.Diagnostics;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>Sends a request file to two builds, round by round, until it is clear whether both have its bug.</summary>
internal static class PairedRequests
{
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
        async Task<ReproResult?> SendAsync(RequestCluster cluster) =>
            await new RequestTrial(file, cluster) { Rounds = 1 }.RunAsync(stop) is { Verdict: not Verdict.Unknown } sent
            && await cluster.Open(file).FindExitAsync(waits: false, stop) is null
                ? sent
                : null;
    }

    /// <summary>Counts a round against the earlier build only if it gives a wrong reply that the newer gives.</summary>
    /// <param name="ours">Sends one round to the newer build; returns null if the round does not count.</param>
    /// <param name="theirs">Does the same for the earlier build.</param>
    internal static async Task<ComparedCause?> DecideAsync(
        string name, Func<Task<ReproResult?>> ours, Func<Task<ReproResult?>> theirs, Func<bool> hasTime)
    {
        var (rounds, own, earlier) = (0, new List<string?>(), new List<string?>());
        ComparedCause? result = null;
        while (rounds++ < Statistics.MaxRepeats && hasTime())
        {
            if (await Task.WhenAll(ours(), theirs()) is not [{ } now, { } old])
                return null;
            own.AddRange(now.ShowsBug ? [now.WrongReply] : []);
            earlier.AddRange(old.ShowsBug ? [old.WrongReply] : []);
            var shared = new Tally(earlier.Count(own.Contains), rounds);
            result =
                ComparedCause.Of(name, new(Severity.Outage, EvidenceThreshold.Request, new(own.Count, rounds), shared));

            // If both builds are wrong and the candidate's replies vary, it may be the same bug: no result.
            if (result.Ruling == Ruling.Worse)
                return earlier.Count > shared.Shown && own.Distinct().Count() > 1 ? null : result;
            if (result.Ruling == Ruling.Alike && rounds >= EvidenceThreshold.Request.MinSightings)
                break;
        }

        return result is { Base.Shown: > 0 } ? result : null;
    }
}
