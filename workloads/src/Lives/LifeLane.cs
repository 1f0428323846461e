using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Runs lives on the baseline and candidate builds, one at a time.</summary>
/// <param name="baseline">Null if there is no base.</param>
/// <param name="stored">Digests of the base's earlier outcomes, which spare it the lives that match.</param>
internal sealed class LifeLane(ILifeRunner? baseline, ILifeRunner candidate, IStoredOutcomes? stored = null)
    : IAsyncDisposable
{
    private readonly HashSet<string> _starts = new(StringComparer.Ordinal);

    /// <summary>The names of the steps that the base lacks. The lanes of a comparison share them.</summary>
    public ConcurrentDictionary<string, bool> BaseLacks { get; set; } = new(StringComparer.Ordinal);

    /// <summary>Tells whether the machine has kept up during a trial; null if nothing does.</summary>
    public WorkQueue? Queue { get; set; }

    /// <summary>The shortest lives of listed bugs, in which only the base can show a fix.</summary>
    public IReadOnlyList<Life> Listed { get; init; } = [];

    /// <summary>Whether a clean window is compared only with a stored outcome. Windows cost the most.</summary>
    public bool SparesWindows { get; init; }

    public ILifeRunner Candidate => candidate;

    public int RunningNodes => (baseline?.RunningNodes ?? 0) + candidate.RunningNodes;

    /// <summary>Notes the first steps of a life, from whose copy a later one may resume.</summary>
    public void Remember(Life start) => _starts.Add($"{start}");

    public bool HasRun(Life start) => _starts.Contains($"{start}");

    public async Task<LifeTrial> RunAsync(Life life, TrialKind kind, CancellationToken stop)
    {
        // After a step that the base lacks, only the invariants can be checked.
        var (began, running) = (Queue?.Time.GetTimestamp() ?? 0, candidate.RunAsync(life, kind, stop));
        if (baseline is null || life.Parent?.ListPrefixes().Exists(one => BaseLacks.ContainsKey(one.Step.Name)) == true)
            return MarkStarved(new(life, null, await running, kind), began);
        if (kind == TrialKind.First && MaySpareBase(life)
            && await running is { HasExit: false, IsSilent: false, IsUnsupported: false } clean
            && clean[LifeOutcome.Violations].Count == 0)
            return new(life, null, clean);
        if (kind == TrialKind.First && stored?.Has($"{life}") == true
            && await running is var same && stored.Matches($"{life}", Summarize(life, same)))
            return new(life, same, same);
        var both = await Task.WhenAll(baseline.RunAsync(life, kind, stop), running);
        if (both[0].IsUnsupported && !both[1].IsUnsupported && life.Parent is not { IsStopped: true, IsDamaged: true })
            BaseLacks[life.Step.Name] = true;
        var trial = MarkStarved(new(life, both[0], both[1], kind), began);

        // A time-out on a busy machine must not excuse a later candidate that always hangs.
        if (kind != TrialKind.Rested && !both[0].IsStarved
            && !both[0][LifeOutcome.Violations].Contains(LifeViolations.NotServing))
            stored?.Add($"{life}", Summarize(life, both[0]));
        return trial;
    }

    /// <summary>Runs the steps of a life that follow step <c>after</c>.</summary>
    /// <param name="goesOn">Receives the trials so far after each step, and tells whether to take another.</param>
    public async Task<List<LifeTrial>> RunStepsAsync(
        Life whole, int after, CancellationToken stop, Predicate<List<LifeTrial>>? goesOn = null)
    {
        var trials = new List<LifeTrial>();
        foreach (var life in whole.ListPrefixes(after).Where(life => !life.IsStopped))
        {
            // Nothing but a start reaches a node that has exited.
            if (trials is [.., { Candidate.HasExit: true, Base: null or { HasExit: true } }] && !life.Step.IsStart)
                continue;
            trials.Add(await RunAsync(life, TrialKind.First, stop));
            if (goesOn?.Invoke(trials) == false)
                break;

            // After a violation, the later steps of a cluster or of an ending would only show what follows from it.
            var (last, mayEnd) = (trials[^1].Candidate, life.IsCluster || life.Step.Name == LawfulSteps.RecoverName);
            if (last.IsUnsupported || (mayEnd && last[LifeOutcome.Violations].Count > 0))
                break;
        }

        return trials;
    }

    public Task StopAsync(CancellationToken stop) =>
        Task.WhenAll(baseline?.StopAsync(stop) ?? Task.CompletedTask, candidate.StopAsync(stop));

    public async ValueTask DisposeAsync()
    {
        await using (candidate)
            await (baseline?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private bool MaySpareBase(Life life) =>
        (life.IsTimed || (SparesWindows && life.HasVoters && stored?.Has($"{life}") != true))
        && !Listed.Any(one => $"{one}" == $"{life}");

    /// <summary>Returns what is compared with the base's stored outcome.</summary>
    private static string Summarize(Life life, LifeOutcome outcome) =>
        life.IsTimed ? $"{outcome.HasCrashed} {string.Join("; ", outcome[LifeOutcome.Violations])}" : $"{outcome}";

    /// <summary>
    /// Marks what a machine that was behind can explain: a time-out, or in a window another order of the replies.
    /// </summary>
    private LifeTrial MarkStarved(LifeTrial trial, long began)
    {
        if (Queue?.WasBehindSince(began) != true)
            return trial;
        foreach (var side in new[] { trial.Base, trial.Candidate }.OfType<LifeOutcome>())
            side.IsStarved = side.IsSilent || (trial.Life.HasVoters && trial.Differs);
        return trial;
    }
}
