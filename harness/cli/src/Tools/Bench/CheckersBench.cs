using System.Diagnostics;
using System.Globalization;
using Elastickv.Jepsen.Checker.Benchmarks;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Tools.Checks;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>
/// Measures the checkers' time and memory on seeded synthetic histories, and their speedup over general search.
/// </summary>
internal sealed class CheckersBench(TextWriter output)
{
    private const int Seed = 1;
    private const int Runs = 3;
    private const int Operations = 1_000_000;
    private const string JsonRate = "200 MB/s";
    private const string Snapshot = "snapshot-isolation";
    private const double Megabyte = 1 << 20;
    private static readonly SearchLimits Limits = new(TimeSpan.FromMinutes(5), 4L << 30);

    public async Task RunAsync(int transactions, CancellationToken cancellationToken)
    {
        output.WriteLine($"{MachineLoad.Now()}; timings are reliable only on an idle machine");
        output.WriteLine(
            "history, parsing excluded                        events  verdict    first      best   history     check"
            + "   limit");
        Measure(
            "1,000,000 operations, 1,000 registers",
            new(Seed) { Operations = 1_000_000, Keys = 1_000, Clients = 50 },
            0.5,
            cancellationToken);
        Measure(
            "100,000 operations, 1 register, 20 clients",
            new(Seed) { Operations = 100_000 },
            0.1,
            cancellationToken);
        Measure("10,000, 50 clients, 5 % unknown, 1 stale read", Stale(10_000, clients: 50), 0.1, cancellationToken);
        Measure(
            "1,000, 25 clients, five distinct values",
            new(Seed) { Operations = 1_000, Clients = 25, DistinctValues = 5 },
            10,
            cancellationToken);
        Measure("100,000, five distinct values, 1 stale read", Repeated(100_000), 2, cancellationToken);
        Measure("1,000, 60 crashed cas, 1 stale read", Repeated(1_000, crashed: 60), 1, cancellationToken);
        output.WriteLine();
        await MeasureFilesAsync(transactions, cancellationToken);
        output.WriteLine();
        Compare(cancellationToken);
    }

    private static SyntheticRegisters Stale(int operations, int clients) =>
        new(Seed) { Operations = operations, Clients = clients, IndeterminateShare = 0.05, PlantStaleRead = true };

    private static SyntheticRegisters Repeated(int operations, int crashed = 0) =>
        new(Seed) { Operations = operations, Clients = 10, DistinctValues = 5, CrashedCas = crashed, PlantStaleRead = true };

    private void Measure(string name, SyntheticRegisters registers, double limit, CancellationToken cancellationToken)
    {
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var table = CallTable.Pair(registers.Make());
        var historyBytes = GC.GetTotalMemory(forceFullCollection: true) - before;
        var checker = new LinearizabilityChecker(limits: Limits);
        var allocated = GC.GetTotalAllocatedBytes(precise: true);
        var (first, verdict) = Time(() => checker.Check(table, cancellationToken).Verdict);
        var checkBytes = GC.GetTotalAllocatedBytes(precise: true) - allocated;
        var best = Enumerable.Range(0, Runs).Min(_ => Time(() => checker.Check(table, cancellationToken).Verdict).Time);
        GC.KeepAlive(table);
        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{name,-46} {table.EventCount,9}  {VerdictName.Of(verdict),-7} {Seconds(first)} {Seconds(best)} "
                + $"{historyBytes / Megabyte,6:0} MiB {checkBytes / Megabyte,6:0} MiB {limit,5} s"));
    }

    private async Task MeasureFilesAsync(int transactions, CancellationToken cancellationToken)
    {
        output.WriteLine(
            "file                                             events  verdict    parse     check      size      rate   "
            + "    peak memory   target");
        await MeasureFileAsync("rw-register", HistoryFormat.JsonLines, Snapshots(10_000, registers: true), "5 s", Snapshot, cancellationToken);
        await MeasureFileAsync("rw-register", HistoryFormat.JsonLines, Snapshots(100_000, registers: true), "60 s", Snapshot, cancellationToken);
        await MeasureFileAsync("list-append", HistoryFormat.JsonLines, Snapshots(300_000, registers: false), "10 s", Snapshot, cancellationToken);
        await MeasureFileAsync("register", HistoryFormat.JsonLines, Registers(Operations), JsonRate, null, cancellationToken);
        await MeasureFileAsync("list-append", HistoryFormat.JsonLines, new SyntheticTransactions(Seed) { Transactions = transactions }.Make(), JsonRate, null, cancellationToken);
        var overwritten = new SyntheticTransactions(Seed) { Transactions = transactions, Registers = true, IndeterminateShare = 0.02 };
        await MeasureFileAsync("rw-register", HistoryFormat.JsonLines, overwritten.Make(), "10 s", null, cancellationToken);
        await MeasureFileAsync("register", HistoryFormat.Edn, Registers(Operations), "100 MB/s", null, cancellationToken);
        await MeasureFileAsync("register", HistoryFormat.JepsenLog, Registers(Operations), "-", null, cancellationToken);
        await ManyFiles.MeasureAsync(output, cancellationToken);
    }

    private static IEnumerable<Operation> Registers(int operations) => new SyntheticRegisters(Seed) { Operations = operations, Keys = operations / 1_000, Clients = 50 }.Make();

    private static IEnumerable<Operation> Snapshots(int transactions, bool registers) =>
        new SyntheticTransactions(Seed) { Transactions = transactions, Registers = registers, Snapshots = true }.Make();

    private async Task MeasureFileAsync(
        string model, HistoryFormat format, IEnumerable<Operation> history, string wanted, string? consistency, CancellationToken cancellationToken)
    {
        var path = Path.GetTempFileName();
        try
        {
            await using (var file = new BufferedStream(File.Create(path), 1 << 20))
                Write(file, format, history);
            GC.Collect();
            using var input = HistoryInput.Open(path, format);
            var judgement = await new HistoryJudge(HistoryModelCatalogue.Find(model)!, Limits, TimeProvider.System).JudgeAsync(input, consistency, cancellationToken);
            var bytes = new FileInfo(path).Length;
            var verdict = VerdictName.Of(judgement.Report.Result.Verdict);
            var rate = bytes / judgement.ParseTime.TotalSeconds / 1e6;
            output.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{$"{model}, {consistency ?? FormatNames.NameOf(format)}",-46} {judgement.Events,9}  {verdict,-7} "
                    + $"{Seconds(judgement.ParseTime)} {Seconds(judgement.CheckTime)} {bytes / 1e6,6:0} MB {rate,6:0} "
                    + $"MB/s {PeakBytes() / Megabyte,9:0} MiB {wanted,12}"));
        }
        finally
        {
            File.Delete(path);
        }
    }

    private static void Write(Stream file, HistoryFormat format, IEnumerable<Operation> history)
    {
        if (format != HistoryFormat.JsonLines)
        {
            foreach (var operation in history)
                file.Write(HistoryText.Line(operation, format));
            return;
        }

        using var writer = new HistoryWriter(file);
        foreach (var chunk in history.Chunk(1 << 12))
            writer.Append(chunk);
    }

    private void Compare(CancellationToken cancellationToken)
    {
        output.WriteLine(
            "zone check compared with general search                  zones     search   ratio");
        var search = new LinearizabilityChecker(LinearizableModel.Register().BySearch(), Limits);
        Compare(
            "2,000 operations, 8 clients: backtracking search",
            Stale(2_000, clients: 8),
            table => search.Check(table, cancellationToken).Verdict,
            cancellationToken);
        var small = new SyntheticRegisters(Seed) { Operations = 24, Clients = 7, PlantStaleRead = true };
        Compare(
            "24 operations, 7 clients: all permutations",
            small,
            table => new EveryOrder(table).IsLinearizable() ? Verdict.Valid : Verdict.Invalid,
            cancellationToken);
    }

    private void Compare(
        string name, SyntheticRegisters registers, Func<CallTable, Verdict> other, CancellationToken cancellationToken)
    {
        var table = CallTable.Pair(registers.Make());
        var zones = new LinearizabilityChecker(limits: Limits);
        var (slow, otherVerdict) = Time(() => other(table));
        var (fast, verdict) = Enumerable.Range(0, Runs).Select(_ => Time(() => zones.Check(table, cancellationToken).Verdict)).MinBy(run => run.Time);
        if (verdict != otherVerdict)
            throw new InvalidOperationException(
                $"{name}: the zone check gives {verdict}, but the search gives {otherVerdict}");
        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{name,-50} {fast.TotalMilliseconds,8:0.00} ms {slow.TotalMilliseconds,8:0.0} ms {slow / fast,7:0} x"));
    }

    private static (TimeSpan Time, Verdict Verdict) Time(Func<Verdict> check)
    {
        var started = Stopwatch.GetTimestamp();
        var verdict = check();
        return (Stopwatch.GetElapsedTime(started), verdict);
    }

    private static long PeakBytes()
    {
        using var process = Process.GetCurrentProcess();
        return process.PeakWorkingSet64;
    }

    private static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds,7:0.000} s");
}
