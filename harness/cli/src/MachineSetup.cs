using System.Runtime.InteropServices;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Doctor;

namespace Elastickv.Jepsen.Cli;

/// <summary>Adapts this process to its machine for a command that starts nodes, and reports what it lacks.</summary>
internal static class MachineSetup
{
    private const PosixSignal FileSizeExceeded = (PosixSignal)25;

    /// <exception cref="BadInputException">The command failed because the machine ran out of something.</exception>
    public static async Task<int> RunAsync(
        string command, Func<CancellationToken, Task<int>> invoke, TextWriter error, CancellationToken stop)
    {
        ProcessLimits.Relax();
        ChooseTemporaryFolder(runsPrograms: command == "instrument", error);
        if (command is not ("doctor" or "clean" or "defects"))
            WarnOfLimits(error);

        // Without a handler, this signal ends the suite instead of failing the write.
        using var tooLarge = PosixSignalRegistration.Create(FileSizeExceeded, signal => signal.Cancel = true);
        using var watch = ShortageWatch.Start();
        AppDomain.CurrentDomain.UnhandledException += ExplainCrash;
        try
        {
            // The other commands watch each of their runs and comparisons.
            return await (command is "repro" or "bench" ? ShortageWatch.GuardAsync(invoke, stop) : invoke(stop));
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or EngineException)
            && Explain(failure, watch) is { } shortage)
        {
            throw new BadInputException(shortage, failure);
        }
        finally
        {
            AppDomain.CurrentDomain.UnhandledException -= ExplainCrash;
        }

        // The runtime aborts if it cannot start a thread of its own. The nodes die with the suite.
        void ExplainCrash(object sender, UnhandledExceptionEventArgs crash)
        {
            if (watch.Find(crash.ExceptionObject as Exception) is not { } lacking)
                return;
            lock (watch)
            {
                error.WriteLine(lacking.Shortage);
                ProcessLimits.ExitAtOnce(ExitCode.BadInput);
            }
        }
    }

    private static string? Explain(Exception failure, ShortageWatch watch)
    {
        const int NoSpace = 28, ReadOnly = 30, QuotaExceeded = 122;
        return failure is IOException { HResult: NoSpace or ReadOnly or QuotaExceeded }
            ? $"{failure.Message}. Make room to write there, or choose another folder with --store, --output or TMPDIR."
            : watch.Find(failure)?.Shortage;
    }

    private static void ChooseTemporaryFolder(bool runsPrograms, TextWriter error)
    {
        var named = Path.GetTempPath();
        if (TemporaryLocation.Choose(TemporaryLocation.Candidates, runsPrograms) is not { } chosen || chosen == named)
            return;
        Environment.SetEnvironmentVariable("TMPDIR", chosen);
        error.WriteLine(ErrorLine.Of($"Temporary files go to {chosen}, because {named} is unusable or too small."));
    }

    /// <summary>Names low limits in advance, because the kernel or the runtime may end the suite silently.</summary>
    private static void WarnOfLimits(TextWriter error)
    {
        foreach (var limit in MachineResources.Limits)
        {
            if (limit.Examine(MachineCheck.UsualNodes) is { Grade: Grade.Limited } low)
                error.WriteLine($"Warning: {low.Subject}: {low.Finding}. If it fails, {low.Remedy}.");
        }
    }
}
