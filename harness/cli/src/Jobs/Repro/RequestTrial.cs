using System.Diagnostics;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Sends a request file, round after round, until a reply is wrong.</summary>
internal sealed class RequestTrial(RequestFile file, RequestCluster cluster)
{
    private const int MaxMissesInARow = 10;

    /// <summary>How often an unexplained error may return between clean rounds before they prove nothing.</summary>
    private const int MaxRelapses = 3;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>How long rounds may fail to count. Ten that wait for time-outs would take minutes.</summary>
    private static readonly TimeSpan MaxMissedTime = TimeSpan.FromSeconds(20);

    private readonly Stopwatch _clock = new();

    private RequestRound? _round;

    /// <summary>The entry whose reproduction the file is. Without one, every failure counts as the bug.</summary>
    public KnownIssue? Bug { get; init; }

    /// <summary>The number of rounds that must pass; null for the file's default.</summary>
    public int? Rounds { get; init; }

    /// <summary>The time after which no round begins, so that the bug is not tested.</summary>
    public TimeSpan TimeLimit { get; init; } = TimeSpan.MaxValue;

    /// <summary>
    /// The signatures of unrelated bugs to ignore when checking replies against the protocol's model. If null, only the
    /// file's expected replies are checked.
    /// </summary>
    public IReadOnlySet<string>? OtherBugs { get; init; }

    /// <summary>The open bugs, whose violations a life may meet on its way.</summary>
    public IReadOnlyList<KnownIssue> Open { get; init; } = [];

    /// <exception cref="ClusterException">The node does not start.</exception>
    public async Task<ReproResult> RunAsync(CancellationToken stop)
    {
        var (needed, clean, misses, counted) = (Rounds ?? file.Rounds, 0, 0, TimeSpan.Zero);
        var relapses = 0;
        for (var round = 1; clean < needed && (clean == 0 || _clock.Elapsed < TimeLimit); round++)
        {
            var result = await SendRoundAsync(round, stop);
            if (result.Verdict == Verdict.Invalid && !_round!.IsFinal)
                ThrowIfRoundsInterfere(round);

            // An HTTP 500 can hide a failed decryption, so rounds that keep failing must not just be replaced.
            if (result.Verdict == Verdict.Unknown && _round!.HasOddError && misses == 0 && ++relapses == MaxRelapses)
            {
                var reason = $"{result.Reason} in round {round}, as in {relapses - 1} others between clean rounds";
                return result with { Reason = reason, IsOtherFailure = true };
            }

            (clean, misses) = result.Verdict == Verdict.Valid ? (clean + 1, 0) : (clean, misses + 1);
            if (result.Verdict == Verdict.Invalid || _round!.IsFinal)
                return result with { Reason = $"{result.Reason} in round {round}" };
            counted = misses == 0 ? _clock.Elapsed : counted;
            if (misses == MaxMissesInARow || (misses > 1 && _clock.Elapsed - counted > MaxMissedTime))
                return result with { Reason = $"{result.Reason}, and {misses} rounds in a row did not count" };
            if (misses > 0)
                await Task.Delay(Pause, TimeProvider.System, stop);
        }

        return clean < needed
            ? new(Verdict.Unknown, $"the time sufficed for {clean} of its {needed} rounds") { IsCutShort = true }
            : ReproResult.Gone($"every reply was right in {TextLayout.Count(clean, "round")}", _round!.Refusals);
    }

    /// <summary>
    /// Throws if a failure may stem from earlier repetitions of the request file, because it reuses key names. With
    /// concurrent requests, only the second repetition is suspect.
    /// </summary>
    private void ThrowIfRoundsInterfere(int round)
    {
        if (file.SharesNames && round > 1 && (round == 2 || file.Rows.TrueForAll(row => row.Sides.Count == 1)))
        {
            throw new BadInputException($"{file.Source}: round {round} met the data of earlier rounds: "
                + "put ${ns} in each name, or write rounds 1.");
        }
    }

    private async Task<ReproResult> SendRoundAsync(int number, CancellationToken stop)
    {
        var host = cluster.Open(file);
        _round = new(file, cluster.NextNamespace(), Bug, OtherBugs, Open);
        foreach (var row in file.DrawRound(number))
        {
            var began = _clock.Elapsed;
            var sent = await host.SendAsync(row, _round.Space, stop);

            // The first row also waits for the start of the cluster.
            _clock.Start();
            var exit = await host.FindExitAsync(waits: sent.Lost is not null, stop);
            if (_round.Add(sent, host.LastStep, exit, began, _clock.Elapsed) is { } result)
                return result;
        }

        return _round.Conclude();
    }
}
