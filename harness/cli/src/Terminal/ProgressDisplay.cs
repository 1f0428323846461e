using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Runs;
using Spectre.Console;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>
/// Displays run progress: a live status line on a terminal, otherwise occasional lines, or one per second if verbose.
/// </summary>
internal sealed class ProgressDisplay
{
    private const int MaxFindings = 3;
    private const int MaxWidth = 160;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly TextWriter _output;
    private readonly IAnsiConsole _console;
    private readonly bool _isTerminal;
    private readonly bool _isVerbose;
    private int _findings;

    public ProgressDisplay(TextWriter output, bool isVerbose = false)
    {
        _isVerbose = isVerbose;
        _output = output;
        _console = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(output) });
        _isTerminal = !Console.IsOutputRedirected && ReferenceEquals(output, Console.Out) && _console.Profile.Capabilities is { Ansi: true, Interactive: true };
    }

    /// <summary>Prints a line above the live status. Thread-safe.</summary>
    public void WriteLine(string line)
    {
        lock (_lock)
        {
            if (_isTerminal)
                _console.WriteLine(line);
            else
                _output.WriteLine(line);
        }
    }

    /// <summary>
    /// Prints a violation found during the run. Unless verbose, only the first few are shown, since a crash loop
    /// produces many.
    /// </summary>
    public void ShowFinding(string message, bool mayBeKnown)
    {
        if (Interlocked.Increment(ref _findings) <= MaxFindings || _isVerbose)
        {
            var label = mayBeKnown ? "FOUND (the verdict will say if it is a known issue)" : "FOUND";
            var line = $"{label}: {TextLayout.Clip(message, _isVerbose ? int.MaxValue : MaxWidth)}";
            TextLayout.Fit(line).ForEach(WriteLine);
        }
    }

    /// <summary>Displays progress until <paramref name="work"/> completes, and propagates its exception.</summary>
    public async Task ShowAsync(Func<RunSnapshot> snapshot, Task work)
    {
        var log = new ProgressLog(snapshot());
        if (_isTerminal)
            await _console.Status().StartAsync("starting", context => FollowAsync(snapshot, work, (before, now) => Update(context, ProgressLine.Of(before, now))));
        else
            await FollowAsync(snapshot, work, Print);
        await work;

        void Print(RunSnapshot before, RunSnapshot now)
        {
            if (_isVerbose)
                WriteLine(ProgressLine.Of(before, now));
            else if (log.Next(now) is { } line)
                WriteLine(TextLayout.Clip(line, MaxWidth));
        }
    }

    private static async Task FollowAsync(Func<RunSnapshot> snapshot, Task work, Action<RunSnapshot, RunSnapshot> show)
    {
        var before = snapshot();
        while (!work.IsCompleted)
        {
            await work.WaitAsync(Interval).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var now = snapshot();
            show(before, now);
            before = now;
        }
    }

    private static void Update(StatusContext context, string line) => context.Status(Markup.Escape(line));
}
