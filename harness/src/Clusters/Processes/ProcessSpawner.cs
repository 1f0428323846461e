using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>
/// Starts child processes that die with the suite: the kernel sends them SIGKILL when the thread that started them ends. That thread must
/// live as long as the suite, so one thread starts them all.
/// </summary>
internal sealed class ProcessSpawner
{
    private static readonly Lazy<ProcessSpawner> Instance = new(() => new ProcessSpawner());
    private static readonly TimeSpan TrialLimit = TimeSpan.FromSeconds(60);

    private readonly BlockingCollection<Action> _work = [];
    private ImmutableArray<string>? _prefix;

    private ProcessSpawner() => new Thread(Run) { IsBackground = true, Name = "process spawner" }.Start();

    public static ProcessSpawner Shared => Instance.Value;

    /// <summary>Starts a command with stdout and stderr redirected.</summary>
    /// <exception cref="System.ComponentModel.Win32Exception">It cannot be started at all.</exception>
    public Task<Process> StartAsync(ProcessCommand command)
    {
        var started = new TaskCompletionSource<Process>(TaskCreationOptions.RunContinuationsAsynchronously);
        _work.Add(() => Complete(started, command));
        return started.Task;
    }

    private void Run()
    {
        foreach (var work in _work.GetConsumingEnumerable())
            work();
    }

    private void Complete(TaskCompletionSource<Process> started, ProcessCommand command)
    {
        try
        {
            _prefix ??= Wrappers().First(IsUsable);
            started.SetResult(Start(_prefix.Value, command));
        }
        catch (Exception e)
        {
            started.SetException(e);
        }
    }

    /// <summary>
    /// Lists the command prefixes to try, best first. <c>setsid</c> shields nodes from Ctrl-C, so that the suite can
    /// heal faults and check the run first.
    /// </summary>
    private static IEnumerable<ImmutableArray<string>> Wrappers()
    {
        ImmutableArray<string> dieWithSuite = ["setpriv", "--pdeathsig", "KILL", "--", .. OnlyAsChildOf(Environment.ProcessId)];
        yield return ["setsid", .. dieWithSuite];
        yield return dieWithSuite;
        yield return ["setsid"];
        yield return [];
    }

    /// <summary>
    /// Returns a command prefix that proceeds only if the parent is unchanged. This covers a suite that dies before the
    /// child sets its parent-death signal.
    /// </summary>
    internal static ImmutableArray<string> OnlyAsChildOf(int parent) =>
        ["sh", "-c", "[ \"$PPID\" = \"$0\" ] && exec \"$@\"", parent.ToString(CultureInfo.InvariantCulture)];

    private static bool IsUsable(ImmutableArray<string> wrapper)
    {
        if (wrapper.IsEmpty)
            return true;
        try
        {
            using var trial = Start(wrapper, new("true", [], Folder: "/", ImmutableDictionary<string, string>.Empty));
            if (trial.WaitForExit(TrialLimit))
                return trial.ExitCode == 0;
            trial.Kill();
            throw new ClusterException(
                $"the exit of a trial process was not seen in {TrialLimit.TotalSeconds} s: check that the machine is "
                + "not stalled, and that SIGCHLD is neither ignored nor blocked");
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return false;
        }
    }

    private static Process Start(ImmutableArray<string> wrapper, ProcessCommand command)
    {
        var umask = command.KeepsCallerEnvironment ? [] : ChildEnvironment.UsualUmask;
        ReadOnlySpan<string> words = [.. wrapper, .. umask, command.Program, .. command.Arguments];
        var start = new ProcessStartInfo(words[0])
        {
            WorkingDirectory = command.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        foreach (var word in words[1..])
            start.ArgumentList.Add(word);
        if (!command.KeepsCallerEnvironment)
            ChildEnvironment.Normalize(start.Environment);
        foreach (var (name, value) in command.Environment)
            start.Environment[name] = value;
        var process = Process.Start(start)!;
        // No node reads its input; a closed one cannot swallow the terminal's.
        process.StandardInput.Close();
        return process;
    }
}
