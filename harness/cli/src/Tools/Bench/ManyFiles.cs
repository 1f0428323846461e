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
            var files = Enumerable.Range(0, Files).Select(seed => Write(folder.FullName, seed)).ToList();
            var started = Stopwatch.GetTimestamp();
            var check = await Process.RunAndCaptureTextAsync(
                Environment.ProcessPath!, [.. Check, .. files], cancellationToken);
            var lines = check.StandardOutput.Count(letter => letter == '\n');
            var time = Stopwatch.GetElapsedTime(started).TotalSeconds;
            output.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"{$"{lines} logs in one call",-46} {time,30:0.000} s {"1 s",55}"));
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
