using System.Diagnostics;
using System.Text.Json;

namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>A <see cref="TestHost"/> in a process of its own, started when it is needed and again after a mutant has ended it.</summary>
/// <param name="tests">The files of the tests' assemblies.</param>
/// <param name="mutated">The file of the rewired assembly.</param>
/// <param name="stop">Ends the test under way, with an <see cref="OperationCanceledException"/>.</param>
internal sealed class WorkerProcess(string[] tests, string mutated, CancellationToken stop) : IWorker, IDisposable
{
    private const int MostCopies = 150;
    private const int PollMilliseconds = 250;

    /// <summary>The wall-clock limit as a multiple of the CPU time limit, for tests that block.</summary>
    private const int WallClockFactor = 10;

    private readonly DirectoryInfo _scratch = Directory.CreateTempSubdirectory("jepsen-mutants-");
    private readonly HashSet<int> _copies = [];
    private Process? _process;

    public Reply Ask(Request request)
    {
        if (_process is { HasExited: true } || (request.FromLoad && _copies.Add(request.Mutant) && _copies.Count > MostCopies))
            Reset();
        var process = _process ??= Start();
        try
        {
            process.StandardInput.WriteLine(JsonSerializer.Serialize(request));
            var answer = process.StandardOutput.ReadLineAsync(stop).AsTask();
            if (!WaitForReply(answer, process, TimeSpan.FromSeconds(request.Seconds)))
                return Lost(Ending.Hung);
            return answer.Result is { } line ? JsonSerializer.Deserialize<Reply>(line)! : Lost(Ending.Failed);
        }
        catch (Exception ended) when (ended is IOException or InvalidOperationException or System.ComponentModel.Win32Exception or AggregateException)
        {
            return Lost(Ending.Failed);
        }
    }

    public void Reset()
    {
        _process?.Kill(entireProcessTree: true);
        _process?.WaitForExit();
        _process?.Dispose();
        _process = null;
        _copies.Clear();
    }

    public void Dispose()
    {
        Reset();
        _scratch.Delete(recursive: true);
    }

    private bool WaitForReply(Task answer, Process process, TimeSpan limit)
    {
        if (answer.Wait(PollMilliseconds, stop))
            return true;
        var (used, began) = (process.TotalProcessorTime, Stopwatch.GetTimestamp());
        while (!answer.Wait(PollMilliseconds, stop))
        {
            if (process.TotalProcessorTime - used > limit || Stopwatch.GetElapsedTime(began) > limit * WallClockFactor)
                return false;
        }

        return true;
    }

    private Reply Lost(Ending ending)
    {
        Reset();
        stop.ThrowIfCancellationRequested();
        return new Reply(ending) { Message = "the worker process exited or was killed" };
    }

    private Process Start()
    {
        var process = Process.Start(new ProcessStartInfo("dotnet", [typeof(TestHost).Assembly.Location, TestHost.Verb, mutated, .. tests])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = _scratch.FullName,
            Environment = { ["TMPDIR"] = _scratch.FullName, ["DOTNET_EnableWriteXorExecute"] = "0" },
        })!;
        process.BeginErrorReadLine();
        return process;
    }
}
