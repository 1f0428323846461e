using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Builds;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>
/// The results of reproductions on one build with one set-up, which <c>repro</c> and <see cref="BugTrials"/> share. A
/// result counts while its entry and its reproduction are unchanged. This class is thread-safe.
/// </summary>
/// <param name="path">The file in the store; null if the build cannot be identified.</param>
internal sealed class TrialStore(string? path, ReproFiles files)
{
    /// <summary>The tries without a verdict after which a bug is only tried when it is about to excuse.</summary>
    private const int MaxUndecided = 2;

    private readonly List<Trial> _trials = path is null ? [] : CacheFile.Read<Trial>(path);

    public static async Task<TrialStore> OpenAsync(RolloutRequest build, Overrides setup, CancellationToken stop)
    {
        var (node, settings) = (build.Subject, setup.ApplyTo(RandomPlans.Defaults));
        var isHidden = node.Driver == RunSubject.ProcessDriver && NamedBuilds.Pin(node.Node) is { HidesProgram: true };
        var digest = isHidden ? null : await Subjects.IdentifyAsync(node, build.Engines.Values.FirstOrDefault(), stop);
        var conditions = CacheFile.Hash(new { Subjects.SuiteVersion, settings, CacheFile.InheritedVariables });
        return new(
            digest is null ? null : Path.Combine(CacheFile.NameFolder(build.Store, digest), $"bugs-{conditions}.jsonl"),
            new ReproFiles(build.KnownIssues));
    }

    /// <summary>Keeps a command's journal beside the results, since those say nothing of other harm.</summary>
    /// <param name="resumes">Whether the command goes on from them, and so from what their commands have seen.</param>
    public void Keep(CommandJournal journal, bool resumes)
    {
        if (Path.ChangeExtension(path, "journals") is not { } folder)
            return;
        journal.Earlier = resumes ? JournalFiles.Read(folder, FaultCatalogue.All) : [];
        try
        {
            OutputFolder.Create(folder);
            journal.KeepIn(folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // No result is stored either, so no later command resumes this one.
        }
    }

    /// <summary>One sighting proves a bug, however many other tries have missed it.</summary>
    public Standing FindStanding(KnownIssue issue) => List(issue) switch
    {
        var all when all.Exists(one => one.Verdict == Verdict.Invalid) => Standing.Shown,
        var all when all.Exists(one => one.Verdict == Verdict.Valid) || all.Count >= MaxUndecided => Standing.NotShown,
        _ => issue.CanBeReproduced ? Standing.Untried : Standing.NoReproduction,
    };

    /// <summary>Returns the best result that <c>repro</c> itself could have had; null if there is none.</summary>
    public ReproResult? Find(KnownIssue issue) => List(issue)
        .Where(one => one.IsWhole || one.Verdict == Verdict.Invalid)
        .OrderBy(one => (one.Verdict == Verdict.Invalid, one.Verdict == Verdict.Valid))
        .Select(one => new ReproResult(one.Verdict, one.Reason))
        .LastOrDefault();

    /// <summary>Runs a reproduction and stores its result, unless load may have left it undecided.</summary>
    /// <param name="isQuick">Whether a bug's file without its lives, or one run of its scenario, will do.</param>
    public async Task<ReproResult> TryAsync(Reproducer build, KnownIssue issue, bool isQuick, CancellationToken stop)
    {
        var began = build.Queue.Time.GetTimestamp();
        var file = isQuick ? files.FindRequests(issue) : null;
        var isPart = file is not null && issue.HasShortestLives;
        var tried = isPart ? issue with { Lives = [.. issue.Lives.Select(one => one with { Shortest = [] })] } : issue;

        // Each further run of a scenario would hold up the command on every build that lacks the bug.
        build = isQuick && !BugTrials.IsQuick(issue) ? build with { Repeat = 1 } : build;
        var result = await ShortageWatch.GuardAsync(
            end => file is { IsAdmin: true } && build.Template.Subject.Driver == RunSubject.ProcessDriver
                ? RepeatLifeAsync(build with { Repeat = 1 }, tried, file.Rounds, end)
                : build.ProvokeAsync(tried, end),
            stop);
        if (issue.CanBeReproduced && (result.Verdict != Verdict.Unknown || !build.Queue.WasBehindSince(began)))
            Add(issue, result, isWhole: !isPart && build.Repeat is null);
        return result;
    }

    public void Add(KnownIssue issue, ReproResult result, bool isWhole)
    {
        var verdict = result.IsOtherFailure ? Verdict.Unknown : result.Verdict;
        var trial = new Trial(issue.Id, Identify(issue), verdict, result.Reason, isWhole);
        lock (_trials)
        {
            _trials.Add(trial);
            if (path is not null)
                CacheFile.Append(path, trial);
        }
    }

    /// <summary>Returns a reproducer whose results are stored.</summary>
    public IReproducer Wrap(Reproducer build) => new Storing(this, build);

    /// <summary>
    /// A life mostly waits, so if its first round passes, the others run side by side until one shows the bug. A
    /// round without a verdict has been repeated already, and on a broken build each one waits for its time-outs.
    /// </summary>
    private static async Task<ReproResult> RepeatLifeAsync(
        Reproducer once, KnownIssue issue, int rounds, CancellationToken stop)
    {
        var first = await once.ProvokeAsync(issue, stop);
        if (first.Verdict != Verdict.Valid)
            return first;
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var others = await Task.WhenAll(Enumerable.Range(0, rounds - 1).Select(_ => TryAsync()));
        return others.OfType<ReproResult>().OrderBy(one => one.ShowsBug)
            .Aggregate(first, (worst, next) => worst.Then(next));

        async Task<ReproResult?> TryAsync()
        {
            try
            {
                var result = await once.ProvokeAsync(issue, end.Token);
                await (result.ShowsBug ? end.CancelAsync() : Task.CompletedTask);
                return result;
            }
            catch (OperationCanceledException) when (end.IsCancellationRequested && !stop.IsCancellationRequested)
            {
                return null;
            }
        }
    }

    private List<Trial> List(KnownIssue issue)
    {
        lock (_trials)
        {
            return _trials.FindAll(one => one.Id == issue.Id) is [_, ..] own && Identify(issue) is var key
                ? own.FindAll(one => one.Key == key)
                : [];
        }
    }

    private string Identify(KnownIssue issue)
    {
        try
        {
            return CacheFile.Hash(new { issue, Text = files.FindText(issue) });
        }
        catch (BadInputException)
        {
            // The file is missing, which its trial reports.
            return CacheFile.Hash(issue);
        }
    }

    /// <param name="IsWhole">Whether all of the reproduction was run, as often as its entry asks.</param>
    private sealed record Trial(string Id, string Key, Verdict Verdict, string Reason, bool IsWhole);

    private sealed class Storing(TrialStore store, Reproducer build) : IReproducer
    {
        public Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop) =>
            store.TryAsync(build, issue, isQuick: false, stop);
    }
}
