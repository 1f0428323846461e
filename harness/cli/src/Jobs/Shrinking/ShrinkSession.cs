using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Shrinking;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>
/// Runs <c>shrink</c>: minimizes the failing requests and the plan, then saves and prints the result.
/// </summary>
internal static class ShrinkSession
{
    public static async Task<int> RunAsync(ShrinkOrder order, ImmutableArray<Fault> faults, TextWriter output, Signals signals)
    {
        ActiveTrial.Current.Journal.ExpectsHarm = true;
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"looking for a smaller plan that reproduces {order.Cause.Mechanism}: {order.Cause.What}; at most "
                    + $"{order.Budget.TotalMinutes:0.#} min"));
        output.WriteLine($"{order.Subject.Driver}\nthe plan has {PlanSize.Of(order.Plan)}");
        var node = order.Subject.Node with { Digest = await Subjects.DigestAsync(order.Subject.Node, engine: null, signals.Stop) };
        if (order.Folder.ReadSubject() is { } recorded && SubjectText.Change(recorded, node) is { } change)
            output.WriteLine(change);
        signals.OnSignal = _ => output.WriteLine("\nStopping: the running cluster is removed, which takes a few seconds. The same command resumes the search.");
        var began = TimeProvider.System.GetTimestamp();
        var hasRequests = await RequestSearch.RunAsync(order, order.Budget / 4, output, signals.Stop);
        var left = order.Budget - TimeProvider.System.GetElapsedTime(began);
        var journalPath = order.FindJournal(node.Digest);
        using var journal = new Journal<Showing>(journalPath);
        if (journal.Entries.Count > 0)
            output.WriteLine($"resuming: {journal.Entries.Count} finished so far, recorded in {journalPath}");
        var store = Path.GetFullPath(Path.Combine(order.Folder.Root, "..", ".."));
        Tries.RemoveLeftovers(journalPath, store);
        var sought = Identify(order);
        var launcher = new RunLauncher(faults);
        var progress =
            new ShrinkProgress(order.Smallest, output) { IsConfirmed = journal.Entries.Any(run => run.IsShown) };
        var shrinker = new Shrinker(TryAsync, journal, progress, TimeProvider.System)
        {
            Timeline = File.Exists(order.Folder.Timeline) ? [.. TimelineReader.ReadFile(order.Folder.Timeline)] : [],
        };
        var result = await shrinker.RunAsync(
            order.Plan, Moment(order.Cause), left > TimeSpan.Zero ? left : TimeSpan.Zero, signals.Stop);
        PlanFile.Write(result.Plan, order.Smallest);
        output.WriteLine($"\n{order.Smallest}: {PlanSize.Of(result.Plan)}");
        if (result.IsCutShort)
        {
            var why = signals.Stop.IsCancellationRequested ? "it was stopped" : "the budget ran out";
            output.WriteLine($"not finished: {why}; the same command continues the search");
        }

        // A resumed search reports the same runs again.
        var (rates, name) = (new CauseRates(order.Folder, result.Plan), sought.Name);
        if (result.Shown > 0 && rates.Read(name).Runs == 0)
            rates.Add(name, result.Shown, result.Runs);
        output.WriteLine($"replay: {ReplayCommand.Rollout(order.Smallest, order.Subject.Node)}");
        if (order.ScenarioPath is { } path && !signals.Stop.IsCancellationRequested)
            await SaveAsync(order, result, path, output);
        output.WriteLine(result.IsReproduced
            ? Rate(result)
            : $"The plan is unconfirmed: {Rate(result)}. Try a larger --budget.");
        return result.IsReproduced || hasRequests ? ExitCode.Valid : ExitCode.Unknown;

        async Task<Showing> TryAsync(Plan plan, CancellationToken end)
        {
            var request = order.Subject.CreateRequest(plan, Tries.Name, store);
            var judged = await launcher.RunAsync(request, RunPurpose.Trial, end, run => Tries.Mark(run, journalPath));
            var cause = judged.Verdict.Verdict == Verdict.Invalid
                ? judged.Verdict.Causes.FirstOrDefault(found => sought.IsReproducedBy(CauseIdentity.Of(found)))
                : null;
            RunStore.Discard(judged.Folder);
            return new Showing("", cause is not null, cause is null ? null : Moment(cause)?.TotalSeconds);
        }
    }

    private static string Rate(ShrinkResult result) => result.Runs == 0
        ? "reproduction rate not measured: there was no time left"
        : $"reproduced in {result.Shown} of {result.Runs} runs";

    private static async Task SaveAsync(ShrinkOrder order, ShrinkResult result, string path, TextWriter output)
    {
        var description = $"Regression test: {order.Cause.What} ({order.Cause.Signature ?? order.Cause.Mechanism}); {Rate(result)}.";
        await File.WriteAllTextAsync(path, ScenarioExport.Format(result.Plan, description));
        string[] defect = result.Plan.Settings.Defect is { } planted ? ["--defect", planted] : [];
        var command = ShellWords.Join(
            [Executable.Name, "scenario", path, .. ReplayCommand.BuildOptions(order.Subject.Node), .. defect]);
        output.WriteLine($"saved as a scenario: {command}");
    }

    /// <summary>
    /// Identifies the failure to reproduce. If the run had no known-issue list, the failure still matches when a later
    /// list covers it.
    /// </summary>
    private static CauseIdentity Identify(ShrinkOrder order) => order.Folder.ReadSubject()?.KnownIssues is null
        ? CauseIdentity.Of(order.Cause) with { IsKnown = true }
        : CauseIdentity.Of(order.Cause);

    private static TimeSpan? Moment(Cause cause) => cause.Time is { } nanoseconds ? TimeSpan.FromMicroseconds(nanoseconds / 1e3) : null;
}
