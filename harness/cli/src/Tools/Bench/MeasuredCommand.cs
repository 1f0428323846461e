using System.Diagnostics;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>The time and peak memory of one of the suite's commands, in a new process.</summary>
internal sealed record MeasuredCommand(TimeSpan Time, double PeakBytes, int ExitCode)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>Runs and measures a command. Its temporary files are removed even if it is killed.</summary>
    public static async Task<MeasuredCommand> RunAsync(string[] arguments, CancellationToken cancellationToken)
    {
        using var temporary = TemporaryFolder.Create("bench-command");
        var start = Stopwatch.GetTimestamp();
        using var process = Process.Start(new ProcessStartInfo(Environment.ProcessPath!, arguments)
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
            Environment = { ["TMPDIR"] = temporary.Path },
        })!;
        var peak = 0L;
        try
        {
            var printed = process.StandardOutput.ReadToEndAsync(cancellationToken);
            while (await Task.WhenAny(printed, Task.Delay(PollInterval, cancellationToken)) != printed)
                peak = Math.Max(peak, PeakMemory.Of(process.Id));
            await process.WaitForExitAsync(cancellationToken);
            return new MeasuredCommand(Stopwatch.GetElapsedTime(start), peak, process.ExitCode);
        }
        finally
        {
            process.Kill();
            await process.WaitForExitAsync(CancellationToken.None);
        }
    }
}
