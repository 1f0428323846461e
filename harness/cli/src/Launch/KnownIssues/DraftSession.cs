using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>
/// Drafts known-issue entries from stored runs and verifies them by rechecking the runs, without modifying them.
/// </summary>
/// <param name="listed">The known issues that the runs may have been checked with.</param>
internal sealed class DraftSession(ImmutableArray<Fault> faults, IReadOnlyList<KnownIssue> listed, TextWriter progress)
{
    /// <summary>
    /// The most times that runs are rechecked with drafted known issues. One round covers findings that the verdict
    /// omitted, others loosen the entries' limits, and the last confirms the result.
    /// </summary>
    private const int MaxRounds = 5;

    private readonly DraftedList _drafts = new();
    private readonly HashSet<string> _leftOut = new(StringComparer.Ordinal);
    private readonly List<JsonObject> _lives = [];
    private readonly List<(string Folder, ImmutableArray<KnownIssue> Known)> _runs = [];

    public List<JsonObject> Entries =>
        [.. _drafts.Entries.Where(one => !one.IsTooGeneral).Select(one => one.Entry), .. _lives];

    /// <summary>Drafts entries for the failed lives in a folder, and returns whether it has any.</summary>
    public bool AddLives(string folder)
    {
        var entries = LifeDrafts.Read(folder);
        if (_lives is [] && entries is not [])
            Report(LifeDrafts.Advice);
        _lives.AddRange(entries);
        return entries is not [];
    }

    /// <summary>Leaves out the new causes that a nightly did not find on its last good build, and says so.</summary>
    public void KeepOldBugs(string campaign)
    {
        foreach (var cause in NewCauses.ListNotOld(campaign).Where(_leftOut.Add))
            Report($"Leaving out {cause}, which is not shown to be an old bug. To list it anyway, name only its run.");
    }

    public void Add(string folder, StoredRun run, RunVerdict verdict)
    {
        verdict = RemoveLeftOut(verdict);
        if (NewCauses.OfRun(verdict).Causes.IsEmpty)
            return;
        _drafts.Add(run, verdict);
        var known = listed
            .UnionBy(
                KnownIssueLists.Combine([.. new RunLists(run.Folder).FindAll()]), one => one.Id, StringComparer.Ordinal)
            .Where(issue => LawfulEntry.Is(issue) || verdict.Causes.Any(cause => IsAttributedTo(cause, issue)))
            .ToImmutableArray();
        var unlisted = verdict.Causes.FirstOrDefault(cause =>
            cause.Known is not null && !known.Any(issue => IsAttributedTo(cause, issue)));
        if (run.IsPruned)
            Report($"{folder} cannot be checked with the draft, because its disks were removed.");
        else if (unlisted is not null)
            Report($"{folder} cannot be checked with the draft: give --known-issues the list that has {unlisted.Known}.");
        else
            _runs.Add((folder, known));
    }

    /// <summary>
    /// Loosens the drafted known-issue entries until they cover every run's findings. Returns false if that fails or an
    /// entry is too general.
    /// </summary>
    public bool Verify(CancellationToken cancellationToken)
    {
        var isAccepted = false;
        for (var round = 1; round <= MaxRounds && !isAccepted; round++)
        {
            isAccepted = true;
            foreach (var (folder, known) in _runs)
                isAccepted &= Check(folder, known, mayWiden: round < MaxRounds, cancellationToken);
        }

        var refused = _drafts.Entries.FindAll(one => one.IsTooGeneral);
        refused.ForEach(one => Report(DraftAdvice.ExplainRefusal(one.Entry["signature"]!.ToJsonString())));
        return isAccepted && refused.Count == 0;
    }

    private static bool IsAttributedTo(Cause cause, KnownIssue issue) =>
        cause.Known?.StartsWith($"{issue.Id} ", StringComparison.Ordinal) == true;

    private bool Check(string folder, ImmutableArray<KnownIssue> known, bool mayWiden, CancellationToken cancellationToken)
    {
        Report($"Checking {folder} with the draft.");
        using var waiting = Heartbeat.Start("checking", Console.Error);

        // An earlier draft in the list may have the same id.
        var drafts = _drafts.Entries.Select(one => ConfigFile.Bind<KnownIssue>(one.Entry))
            .Select(issue => issue with { Id = $"draft-{issue.Id}" });
        var run = StoredRun.Load(folder, faults) with { KnownIssues = [.. known, .. drafts] };
        using var workload = WorkloadCatalogue.Create(run.Plan, TimeProvider.System);
        var verdict = RemoveLeftOut(RunJudge.Evaluate(run, workload, cancellationToken));
        var outcome = new OutcomePolicy { AcceptsKnown = true }.Decide(verdict);
        if (outcome.Verdict != Verdict.Invalid)
        {
            if (_drafts.Entries.Exists(one => one.IsTooGeneral))
                return true;
            var isValid = outcome.Verdict == Verdict.Valid;
            Report($"The draft accepts {folder}{(isValid ? "" : ", but the run then exits with 2")}.");
            var drafted = verdict.Causes.Where(cause => drafts.Any(issue => IsAttributedTo(cause, issue)));
            foreach (var line in isValid ? [] : DraftAdvice.ExplainUndecided(run, outcome, drafted))
                Report(line);
            if (_runs.Count == 1)
                Report(DraftAdvice.MoreRuns);
            return true;
        }

        var left = string.Join("; ", NewCauses.OfRun(verdict).Causes.Select(cause => cause.Signature));
        Report($"{folder} still shows {left}: {(mayWiden ? "widening the draft" : "complete its entry by hand")}.");
        if (mayWiden)
            _drafts.Widen(run, verdict);
        return false;
    }

    private RunVerdict RemoveLeftOut(RunVerdict verdict) => verdict with
    {
        Causes = verdict.Causes.RemoveAll(cause =>
            !CauseIdentity.IsCovered(cause) && _leftOut.Contains(CauseIdentity.Of(cause).Appearance)),
    };

    private void Report(string line) => progress.WriteLine(ErrorLine.Of(line));
}
