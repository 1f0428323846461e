using System.Diagnostics;
using System.Net.Sockets;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>Benchmarks two running clusters in short alternating bursts, ordered ABBA, then BAAB.</summary>
internal sealed class CostSeries(CostRequest request, BenchCluster baseline, BenchCluster candidate, TextWriter output)
{
    private const int WarmUpRounds = 2;
    private const int MaxFailedRounds = 3;
    private const int RoundsPerFailure = 20;
    private const int SmallValueBytes = 64;

    /// <summary>Scheduled writes use this share of the slower cluster's throughput, so no queue builds up.</summary>
    private const double Utilization = 0.4;

    /// <summary>The maximum scheduled writes per second, limited by millisecond timer resolution.</summary>
    private const double MaxRate = 1_000;

    private static readonly TimeSpan TurnTime = TimeSpan.FromSeconds(0.2);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(20);

    private readonly SeededRandom _random = new((ulong)Stopwatch.GetTimestamp());
    private readonly HashSet<BenchCluster> _failed = [];
    private double _rate;

    /// <summary>The requested duration, or less if the series ended early.</summary>
    public TimeSpan Duration { get; private set; } = request.Duration;

    public int FailedRounds { get; private set; }

    /// <summary>Whether requests failed or a node exited in the candidate's cluster, and never in the other.</summary>
    public bool HasOnlyCandidateFailed => _failed.SetEquals([candidate]);

    /// <exception cref="ClusterException">A cluster does not serve.</exception>
    public async Task<List<LoadPair>> RunAsync(CancellationToken stop)
    {
        for (var round = -WarmUpRounds; round < 0; round++)
            await RepeatRoundAsync(round, stop);
        var (pairs, clock, shown) = (new List<LoadPair>(), Stopwatch.StartNew(), TimeSpan.Zero);
        for (var round = 0; round < CostEstimator.MinRounds || GoesOn(); round++)
        {
            pairs.AddRange(await RepeatRoundAsync(round, stop));
            if (clock.Elapsed - shown < ProgressInterval)
                continue;
            shown = clock.Elapsed;
            output.WriteLine($"  {round + 1} rounds in {(int)shown.TotalSeconds} s");
        }

        if (Duration < request.Duration)
            output.WriteLine("  Ending early, because no measure is likely to exceed its budget.");
        return pairs;

        bool GoesOn()
        {
            var elapsed = clock.Elapsed;
            if (request.MayEndEarly && elapsed < Duration
                && !CostEstimator.MayExceedBudget(request.Measures, pairs, elapsed / Duration))
                Duration = elapsed;
            return elapsed < Duration;
        }
    }

    /// <summary>Runs a round, retrying if requests fail, as they do when a busy machine causes an election.</summary>
    private async Task<List<LoadPair>> RepeatRoundAsync(int round, CancellationToken stop)
    {
        while (true)
        {
            try
            {
                return await RunRoundAsync(round, stop);
            }
            catch (Exception failure) when (failure is IOException or SocketException or BadInputException)
            {
                if (++FailedRounds > MaxFailedRounds + (round / RoundsPerFailure))
                    throw new ClusterException($"requests failed in {FailedRounds} rounds: {failure.Message}", failure);
                await Task.Delay(TimeSpan.FromSeconds(1), stop);
            }
        }
    }

    private async Task<List<LoadPair>> RunRoundAsync(int round, CancellationToken stop)
    {
        var pairs = new List<LoadPair>();
        var (outer, inner) = round % 2 == 0 ? (baseline, candidate) : (candidate, baseline);

        // A node's periodic work, such as a flush every so many writes, must not fall into the same load each round.
        foreach (var load in Enum.GetValues<CostLoad>().OrderBy(_ => round < 0 ? 0 : _random.Next(int.MaxValue)))
        {
            List<LoadTotals> ofBaseline = [], ofCandidate = [];
            foreach (var cluster in (BenchCluster[])[outer, inner, inner, outer])
                (cluster == baseline ? ofBaseline : ofCandidate).Add(await TakeTurnAsync(cluster, load, stop));
            pairs.Add(new LoadPair(load, LoadTotals.Sum(ofBaseline), LoadTotals.Sum(ofCandidate)));
            if (round < 0 && load == CostLoad.Write)
                _rate = Math.Min(MaxRate, Utilization * Math.Min(PerSecond(ofBaseline), PerSecond(ofCandidate)));
        }

        return pairs;

        static double PerSecond(List<LoadTotals> turns) => turns.Average(turn => turn.Operations / turn.Seconds);
    }

    private async Task<LoadTotals> TakeTurnAsync(BenchCluster cluster, CostLoad load, CancellationToken stop)
    {
        try
        {
            return await MeasureAsync(cluster, load, stop);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            _failed.Add(cluster);
            throw;
        }
    }

    private async Task<LoadTotals> MeasureAsync(BenchCluster cluster, CostLoad load, CancellationToken stop)
    {
        var leader = await cluster.FindLeaderAsync(stop);
        var next = load switch
        {
            CostLoad.Read => BenchCluster.Get,
            CostLoad.SmallWrite => BenchCluster.Set(SmallValueBytes, firstKey: request.Clients),
            _ => BenchCluster.Set(request.ValueBytes),
        };
        if (load == CostLoad.ScheduledWrite)
        {
            var count = (int)Math.Ceiling(_rate * TurnTime.TotalSeconds);
            var scheduled = new ScheduledLoad(leader, request.Clients, _rate);
            var latencies = await Task.Run(() => scheduled.Run(count, next, stop), stop);
            return new LoadTotals(count, TurnTime.TotalSeconds, double.NaN, latencies);
        }

        var before = await cluster.ReadCpuAsync(stop);
        var result = await Task.Run(() => new ClosedLoopLoad(leader, request.Clients, TurnTime).Run(next, stop), stop);
        var cpu = await cluster.ReadCpuAsync(stop) - before;
        return result.Refused == 0
            ? new LoadTotals(result.Times.Length, result.Elapsed.TotalSeconds, cpu)
            : throw new IOException("a request was refused");
    }
}
