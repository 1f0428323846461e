using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Node.Tests;

/// <summary>A program from the <c>PATH</c> that listens on a free loopback port, as a second opinion.</summary>
internal sealed class LocalServer(Process process, IPEndPoint address) : IDisposable
{
    public IPEndPoint Address => address;

    /// <summary>Skips the test if the program is missing, unless a variable demands it.</summary>
    /// <param name="command">The program and its arguments, with <c>PORT</c> for the port.</param>
    /// <param name="ready">What it prints when it serves.</param>
    /// <param name="demand">The name of that variable.</param>
    public static async Task<LocalServer> StartAsync(string command, string ready, string demand)
    {
        using var port = new ServerPort();
        var address = port.Address;
        var words = command.Replace("PORT", address.Port.ToString(CultureInfo.InvariantCulture)).Split(' ');
        var started = Process.Start(new ProcessStartInfo(InstalledProgram.Require(words[0], demand), words[1..])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        })!;
        var server = new LocalServer(started, address);
        var serves = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var output = new ConcurrentQueue<string?>();
        started.OutputDataReceived += Watch;
        started.ErrorDataReceived += Watch;
        started.BeginOutputReadLine();
        started.BeginErrorReadLine();
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        if (await Task.WhenAny(serves.Task, started.WaitForExitAsync(timeout.Token)) == serves.Task)
            return server;
        var problem = started.HasExited ? $"exited with code {started.ExitCode}" : "did not get ready";
        server.Dispose();
        throw new InvalidOperationException($"{words[0]} {problem}: {string.Join('\n', output)}");

        void Watch(object sender, DataReceivedEventArgs line)
        {
            output.Enqueue(line.Data);
            if (line.Data?.Contains(ready, StringComparison.Ordinal) == true)
                serves.TrySetResult();
        }
    }

    public void Dispose()
    {
        process.Kill();
        process.WaitForExit();
        process.Dispose();
    }
}
