using System.Diagnostics;
using System.Text;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>A process that this run started, from its start to its exit; its outputs go to a log as they come.</summary>
internal sealed class ChildProcess
{
    /// <summary>How long the outputs may stay open after the exit: a child of the child may hold them.</summary>
    private static readonly TimeSpan DrainLimit = TimeSpan.FromSeconds(2);

    private readonly Process _process;
    private readonly Action<ReadOnlyMemory<byte>> _log;
    private string? _lastError;
    private string? _lastOutput;

    private ChildProcess(Process process, Action<ReadOnlyMemory<byte>> log)
    {
        _process = process;
        _log = log;
        Pid = process.Id;
        var outputs = Task.WhenAll(
            Follow(process.StandardOutput.BaseStream, line => _lastOutput = line),
            Follow(process.StandardError.BaseStream, line => _lastError = line));
        Exited = WaitAsync(outputs);
    }

    public int Pid { get; }

    /// <summary>
    /// A task that returns the exit code, or 128 plus the signal number, once the output has been read.
    /// </summary>
    public Task<int> Exited { get; }

    /// <summary>The last line of standard error, or of standard output if standard error was empty.</summary>
    public string? LastLine => _lastError ?? _lastOutput;

    /// <summary>Starts a process. <paramref name="log"/> is called with every line of both outputs, from two threads.</summary>
    /// <exception cref="System.ComponentModel.Win32Exception">It cannot be started at all.</exception>
    public static ChildProcess Start(ProcessCommand command, ProcessRegistry registry, Action<ReadOnlyMemory<byte>> log)
    {
        var process = command.Start();
        if (ProcessIdentity.Of(process.Id) is { } identity)
            registry.Add(identity);
        return new ChildProcess(process, log);
    }

    /// <summary>Sends a signal unless the process has exited.</summary>
    public void Send(Signal signal)
    {
        if (!Exited.IsCompleted && !_process.HasExited)
            Signals.Send(Pid, signal);
    }

    /// <summary>Sends SIGKILL, waits for the exit, and returns the exit code.</summary>
    public async Task<int> KillAsync()
    {
        Send(Signal.Kill);
        return await Exited;
    }

    private async Task<int> WaitAsync(Task outputs)
    {
        await _process.WaitForExitAsync();
        var code = _process.ExitCode;
        await outputs.WaitAsync(DrainLimit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return code;
    }

    /// <summary>Reads an output stream on a dedicated thread, since pipe reads block.</summary>
    private Task Follow(Stream output, Action<string> last)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var thread = new Thread(() => Read(output, last, done), maxStackSize: 256 * 1024) { IsBackground = true, Name = $"log of {Pid}" };
        thread.Start();
        return done.Task;
    }

    private void Read(Stream output, Action<string> last, TaskCompletionSource done)
    {
        try
        {
            LineReader.ReadAll(output, line =>
            {
                _log(line);
                if (!line.IsEmpty)
                    last(Encoding.UTF8.GetString(line.Span));
            });
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            _log(Encoding.UTF8.GetBytes($"elastickv-jepsen: the rest of this output could not be read or kept: {e.Message}"));
        }
        output.Dispose();
        done.SetResult();
    }
}
