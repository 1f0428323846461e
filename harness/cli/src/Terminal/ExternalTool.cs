using System.ComponentModel;
using System.Diagnostics;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>Runs an external program such as go or git.</summary>
/// <param name="remedy">What to do if it cannot be started.</param>
internal sealed class ExternalTool(string program, string folder, string remedy)
{
    public List<KeyValuePair<string, string>> Variables { get; init; } = [];

    /// <summary>Runs the program. Returns its standard error on failure, or null on success.</summary>
    /// <param name="read">Gets each line of its standard output.</param>
    /// <param name="stop">Kills it, with its children.</param>
    /// <exception cref="BadInputException">It cannot be started.</exception>
    public async Task<string?> RunAsync(IEnumerable<string> arguments, Action<string> read, CancellationToken stop)
    {
        using var process = Start(arguments);
        try
        {
            var errors = process.StandardError.ReadToEndAsync(stop);
            while (await process.StandardOutput.ReadLineAsync(stop) is { } line)
                read(line);
            await process.WaitForExitAsync(stop);
            stop.ThrowIfCancellationRequested();
            return process.ExitCode == 0 ? null : (await errors).Trim();
        }
        finally
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync(CancellationToken.None);
        }
    }

    private Process Start(IEnumerable<string> arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            UseShellExecute = false,
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        Variables.ForEach(variable => start.Environment[variable.Key] = variable.Value);
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception exception)
        {
            throw new BadInputException($"{program} cannot be started: {remedy}.", exception);
        }
    }
}
