using System.ComponentModel;
using System.Diagnostics;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>The time and peak memory of one of the suite's commands, in a new process.</summary>
internal sealed record MeasuredCommand(TimeSpan Time, double PeakBytes, int ExitCode)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>Its CPU time at the last poll, which other load changes less than <see cref="Time"/>.</summary>
    public TimeSpan Processor { get; init; }

    /// <summary>Runs and measures a command. Its temporary files are removed even if it is killed.</summary>
    /// <param name="program">Another version of the suite, or null for this one.</param>
    public static async Task<MeasuredCommand> RunAsync(
        string[] arguments, CancellationToken cancellationToken, string? program = null)
    {
        using var temporary = TemporaryFolder.Create("bench-command");
        var start = Stopwatch.GetTimestamp();
        using var process = Process.Start(new ProcessStartInfo(program ?? Environment.ProcessPath!, arguments)
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
            Environment = { ["TMPDIR"] = temporary.Path },
        })!;
        var (peak, processor) = (0L, TimeSpan.Zero);
        try
        {
            var printed = process.StandardOutput.ReadToEndAsync(cancellationToken);
            while (await Task.WhenAny(printed, Task.Delay(PollInterval, cancellationToken)) != printed)
            {
                peak = Math.Max(peak, PeakMemory.Of(process.Id));
                processor = ReadProcessor(process) ?? processor;
            }

            await process.WaitForExitAsync(cancellationToken);
            return new(Stopwatch.GetElapsedTime(start), peak, process.ExitCode) { Processor = processor };
        }
        finally
        {
            process.Kill();
            await process.WaitForExitAsync(CancellationToken.None);
        }
    }

    private static TimeSpan? ReadProcessor(Process process)
    {
        try
        {
            return process.TotalProcessorTime;
        }
        catch (Exception exception) when (exception is InvalidOperationException or Win32Exception)
        {
            // It has exited.
            return null;
        }
    }
}
