using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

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
        var address = FindFreeAddress();
        var words = command.Replace("PORT", address.Port.ToString(CultureInfo.InvariantCulture)).Split(' ');
        var program = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':')
            .Select(folder => Path.Combine(folder, words[0]))
            .FirstOrDefault(File.Exists);
        if (program is null && string.IsNullOrEmpty(Environment.GetEnvironmentVariable(demand)))
            Assert.Ignore($"{words[0]} is not on the PATH");

        var started = Process.Start(new ProcessStartInfo(program ?? words[0], words[1..])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        })!;
        var server = new LocalServer(started, address);
        var serves = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        started.OutputDataReceived += Watch;
        started.ErrorDataReceived += Watch;
        started.BeginOutputReadLine();
        started.BeginErrorReadLine();
        try
        {
            await serves.Task.WaitAsync(TimeSpan.FromMinutes(2));
            return server;
        }
        catch (TimeoutException)
        {
            server.Dispose();
            throw;
        }

        void Watch(object sender, DataReceivedEventArgs line) =>
            _ = line.Data?.Contains(ready, StringComparison.Ordinal) == true && serves.TrySetResult();
    }

    public void Dispose()
    {
        process.Kill();
        process.WaitForExit();
        process.Dispose();
    }

    private static IPEndPoint FindFreeAddress()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return (IPEndPoint)socket.LocalEndPoint!;
    }
}
