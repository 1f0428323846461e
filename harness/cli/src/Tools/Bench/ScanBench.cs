using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Benchmarks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>
/// Benchmarks the canary scan of encrypted and text files against two baselines, <c>grep -F</c> and <c>cat</c>.
/// Measurements are interleaved and read from the page cache.
/// </summary>
internal sealed class ScanBench(ScanBenchOptions options, TextWriter output)
{
    private const int OwnValues = 100_000;
    private const int ArbitraryValues = 1_000_000;
    private const int ArbitraryLength = 32;
    private const int Seed = 20261122;

    /// <exception cref="BadInputException">There is no such folder.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        if (!Directory.Exists(options.Folder))
            throw new BadInputException(
                $"--folder {options.Folder} is not a directory: use one with room for four files of "
                + $"{options.Megabytes} MB.");
        var folder = Directory.CreateDirectory(Path.Combine(options.Folder, $"elastickv-scan-{Environment.ProcessId}"));
        try
        {
            var file = Path.Combine(folder.FullName, "snapshot");
            SealedDisk.Write(file, (long)options.Megabytes << 20, new Random(Seed));
            var clear = Path.Combine(folder.FullName, "node.log");
            ClearDisk.Write(clear, (long)options.Megabytes << 20, new Random(Seed));
            var encoded = Path.Combine(folder.FullName, "dump");
            EncodedDisk.Write(encoded, (long)options.Megabytes << 20, new Random(Seed));
            var letter = Path.Combine(folder.FullName, "letter");
            WriteOneLetter(letter);
            await MeasureAsync(file, clear, encoded, letter, cancellationToken);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>
    /// Writes a worst-case file of one repeated letter, which is valid in several encodings, even after decoding.
    /// </summary>
    private void WriteOneLetter(string path)
    {
        var megabyte = new byte[1 << 20];
        Array.Fill(megabyte, (byte)'a');
        using var file = File.Create(path);
        for (var i = 0; i < options.Megabytes; i++)
            file.Write(megabyte);
    }

    private async Task MeasureAsync(string file, string clear, string encoded, string letter, CancellationToken cancellationToken)
    {
        var own = RunOf(file, OwnCanaries());
        var ownMemory = MemoryOf(own, cancellationToken);
        var arbitrary = RunOf(file, ArbitraryCanaries());
        var arbitraryMemory = MemoryOf(arbitrary, cancellationToken);
        var log = RunOf(clear, own.Canaries);
        var dump = RunOf(encoded, own.Canaries);
        var repeated = RunOf(letter, own.Canaries);
        List<ScanTime> cat = [], grep = [], ownScan = [], arbitraryScan = [], logScan = [], dumpScan = [], letterScan = [];
        for (var round = 0; round < options.Rounds; round++)
        {
            cat.Add(await ToolTime.OfAsync("cat \"$1\" > /dev/null", file, cancellationToken));
            grep.Add(await ToolTime.OfAsync("grep -aF CNRYaStringThatStandsNowhereInThisFile0123456789 \"$1\" > /dev/null", file, cancellationToken));
            ownScan.Add(Scan(own, cancellationToken));
            arbitraryScan.Add(Scan(arbitrary, cancellationToken));
            logScan.Add(Scan(log, cancellationToken));
            dumpScan.Add(Scan(dump, cancellationToken));
            letterScan.Add(Scan(repeated, cancellationToken));
        }

        var table = new ScanReport(options, ScanTime.Best(cat), ScanTime.Best(grep));
        output.Write(table.Head());
        output.Write(table.Line(Count(OwnValues, "canary values"), ScanTime.Best(ownScan), 1, ownMemory));
        output.Write(table.Line(
            Count(ArbitraryValues, "arbitrary values"), ScanTime.Best(arbitraryScan), 0.25, arbitraryMemory));
        output.Write(table.Line("canary values, log text", ScanTime.Best(logScan)));
        output.Write(table.Line("canary values, base64 text", ScanTime.Best(dumpScan)));
        output.Write(table.Line("one repeated letter", ScanTime.Best(letterScan), ScanTime.Best(logScan)));
    }

    private static string Count(int values, string what) =>
        string.Create(CultureInfo.InvariantCulture, $"{values:N0} {what}");

    private static ScanTime Scan(RunRecord run, CancellationToken cancellationToken)
    {
        var measured = ScanMeasurement.Of(run, cancellationToken);
        return new ScanTime(measured.Scan, measured.ScanProcessor);
    }

    private static long MemoryOf(RunRecord run, CancellationToken cancellationToken)
    {
        var memory = new PeakMemory();
        Scan(run, cancellationToken);
        return memory.GrowthBytes;
    }

    /// <summary>Creates the scan input for one file. It includes a KEK to search for, as a real audit does.</summary>
    private static RunRecord RunOf(string file, ImmutableArray<Canary> canaries)
    {
        var kek = new byte[32];
        new Random(Seed).NextBytes(kek);
        return new RunRecord
        {
            History = new History([]),
            Disks = [new DiskImage("n1", "bench", [FolderImage.File($"data/n1/{DataPaths.Snapshots}/1", file)])],
            Canaries = canaries,
            PhasesReached = [Phase.Phase0, Phase.Bootstrapped, Phase.Phase1],
            Kek = kek,
        };
    }

    private static ImmutableArray<Canary> OwnCanaries()
    {
        using var codec = new CanaryCodec(Seed);
        return
        [
            .. Enumerable.Range(0, OwnValues)
                .Select(number => new Canary(
                    Phase.Phase1,
                    "r1",
                    CanaryCodec.OnDisk(codec.Encode(new CanaryContent(number, number % 50, 2, number % 15))),
                    Acked: true)),
        ];
    }

    /// <summary>Generates random values, with a different seed from the files so that none occurs in them.</summary>
    private static ImmutableArray<Canary> ArbitraryCanaries()
    {
        var random = new Random(Seed + 1);
        return [.. Enumerable.Range(0, ArbitraryValues).Select(_ => new Canary(Phase.Phase1, "r1", Bytes(random), Acked: true))];
    }

    private static byte[] Bytes(Random random)
    {
        var bytes = new byte[ArbitraryLength];
        random.NextBytes(bytes);
        return bytes;
    }
}
