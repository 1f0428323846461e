using System.Diagnostics;
using System.Globalization;
using Elastickv.Jepsen.Checker.Benchmarks;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>
/// Times one <c>check</c> of 102 small logs, the size of the standard etcd corpus, including process startup.
/// </summary>
internal static class ManyFiles
{
    private const int Files = 102;
    private const int OperationsPerFile = 85;
    private static readonly string[] Check = ["check", "--model", "register", "--independent", "yes"];

    public static async Task MeasureAsync(TextWriter output, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("jepsen-bench-");
        try
        {
            var start = new ProcessStartInfo(Environment.ProcessPath!) { RedirectStandardOutput = true, UseShellExecute = false };
            foreach (var argument in Check.Concat(Enumerable.Range(0, Files).Select(seed => Write(folder.FullName, seed))))
                start.ArgumentList.Add(argument);
            var started = Stopwatch.GetTimestamp();
            using var process = Process.Start(start)!;
            var lines = (await process.StandardOutput.ReadToEndAsync(cancellationToken)).Count(letter => letter == '\n');
            await process.WaitForExitAsync(cancellationToken);
            var time = Stopwatch.GetElapsedTime(started).TotalSeconds;
            await output.WriteLineAsync(string.Create(CultureInfo.InvariantCulture, $"{$"{lines} logs in one call",-46} {time,30:0.000} s {"1 s",55}"));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static string Write(string folder, int seed)
    {
        var path = Path.Combine(folder, $"{seed}.log");
        using var file = File.Create(path);
        foreach (var operation in new SyntheticRegisters(seed) { Operations = OperationsPerFile, Clients = 5, DistinctValues = 5, CasShare = 0.5 }.Make())
            file.Write(HistoryText.Line(operation, HistoryFormat.JepsenLog));
        return path;
    }
}
