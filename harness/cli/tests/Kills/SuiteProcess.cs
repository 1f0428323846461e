using System.Diagnostics;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Kills;

/// <summary>The executable itself, as a process of its own, so that it can be killed.</summary>
internal sealed class SuiteProcess : IDisposable
{
    private readonly Process _process;
    private readonly Task<string> _output;
    private readonly Task<string> _error;

    private SuiteProcess(Process process)
    {
        _process = process;
        (_output, _error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
    }

    public bool HasEnded => _process.HasExited;

    public static SuiteProcess Start(params string[] line) => new(Process.Start(new ProcessStartInfo(BuiltPrograms.Suite, line)
    {
        UseShellExecute = false,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
        // Killed, it would leave its debugger sockets in the temporary folder.
        Environment = { ["DOTNET_EnableDiagnostics"] = "0" },
    })!);

    /// <summary>Runs a command to its end.</summary>
    public static async Task<CommandLineRun> RunAsync(params string[] line)
    {
        using var process = Start(line);
        return await process.EndAsync();
    }

    /// <summary>SIGKILL: nothing of it can answer. The nodes that it started live on.</summary>
    public async Task KillAsync()
    {
        Assert.That(HasEnded, Is.False, "it was over before it could be killed");
        _process.Kill();
        await _process.WaitForExitAsync();
    }

    /// <summary>Sends SIGTERM, and waits for the command to end.</summary>
    public async Task<CommandLineRun> TerminateAsync()
    {
        Assert.That(HasEnded, Is.False, "it was over before the signal");
        await Checkout.RunAsync("sh", "-c", $"kill -TERM {_process.Id}");
        return await EndAsync();
    }

    public async Task<CommandLineRun> EndAsync()
    {
        var (output, error) = (await _output, await _error);
        await _process.WaitForExitAsync();
        return new CommandLineRun(_process.ExitCode, output, error);
    }

    public void Dispose()
    {
        if (!HasEnded)
            _process.Kill();
        _process.Dispose();
    }
}
