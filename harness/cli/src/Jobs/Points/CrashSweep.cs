using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Nemesis.Points;

namespace Elastickv.Jepsen.Cli.Jobs.Points;

/// <summary>Plans and evaluates a crash sweep, which kills a node at each of its disk calls.</summary>
/// <remarks>
/// A survey run finds the triggers that reach each call. Kills are then batched into runs, and one that does not fire
/// is retried once. If a violation cannot be attributed to one kill, each is repeated alone. A survived kill is
/// followed by a power loss, a second kill during recovery, and kills under other triggers, where a shared helper may
/// write a different file.
/// </remarks>
/// <param name="places">The disk calls to sweep.</param>
/// <param name="finished">In the order in which they ended.</param>
internal sealed class CrashSweep(SweepPlans plans, ImmutableArray<Point> places, IReadOnlyList<SweepRun> finished)
{
    private const string Survey = "survey";

    private readonly SweepRun? _survey = finished.FirstOrDefault(run => run.Trigger == Survey);

    private readonly ILookup<(string?, CrashMode, string), SweepRun> _attempts = finished
        .SelectMany(run => run.Kills, (run, kill) => (Run: run, Key: (kill.At, SweepRun.ModeOf(kill), run.Trigger)))
        .ToLookup(attempt => attempt.Key, attempt => attempt.Run);

    /// <summary>The reason that power loss cannot be simulated here; null if it can.</summary>
    public string? PowerLossUnsupportedReason { get; init; }

    /// <summary>
    /// The maximum number of disk call sites under test at once, so that some are fully tested even if time is short.
    /// </summary>
    public int MaxOpen { get; init; } = int.MaxValue;

    /// <summary>
    /// Whether a kill that caused no failure is repeated even during node activities that need a whole run per kill.
    /// </summary>
    public bool TriesEveryTrigger { get; init; }

    /// <summary>When each disk call was last tested. The oldest go first, then those of rotations.</summary>
    public ImmutableDictionary<string, DateTimeOffset> Swept { get; init; } = [];

    /// <summary>The seed of the run that discovers disk calls, distinct for each shard.</summary>
    public ulong SurveySeed { get; init; } = 1;

    /// <summary>Returns a machine-independent hash below one billion.</summary>
    public static ulong Hash(string text) =>
        BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text))) % 1_000_000_000;

    public IEnumerable<CrashResult> ListResults() => places.SelectMany(Assess).Select(state => state.Result);

    /// <summary>Plans the next runs; none once the sweep is complete.</summary>
    public IEnumerable<(string Name, Plan Plan)> PlanNext()
    {
        if (_survey is null)
            return places.IsEmpty ? [] : [(SweepRun.Prefix + Survey, plans.CreateSurvey(SurveySeed))];
        var attempts = places.OrderBy(place => (Swept.GetValueOrDefault(place.Site.Name), -RateForRotation(place)))
            .Select(place => Assess(place).Select(state => state.Next).OfType<Attempt>().ToList())
            .Where(open => open.Count > 0).Take(MaxOpen).SelectMany(open => open);
        return
            from attempt in attempts
            group attempt.Kill by (attempt.Trigger, attempt.Number, attempt.IsAlone, attempt.Kill.PowerLoss) into same
            from kills in same.Chunk(same.Key.IsAlone ? 1 : same.Key.Trigger.PerRun)
            let content = string.Join(' ', kills.Select(kill => $"{kill.At} {kill.Then} {kill.PowerLoss}"))
            let seed = Hash($"{content} {same.Key.Number}")
            select (SweepRun.Prefix + same.Key.Trigger.Name, plans.CreateKills(seed, same.Key.Trigger, kills));
    }

    /// <summary>
    /// Returns zero unless a kill at the disk call can hit a rotation. Otherwise returns how many activities execute
    /// it, since a snapshot may have fallen into the survey's rotation by chance, while a start writes the keys too.
    /// </summary>
    private int RateForRotation(Point place) => FindTriggers(place) is var triggers
        && triggers.Any(trigger => trigger.Rotation is not null) && !IsInEveryWrite(place.Site.Name)
            ? triggers.Length
            : 0;

    private bool IsInEveryWrite(string call) =>
        SweepPlans.FewWrites.All(label => _survey!.ListDiskCalls(label).Contains(call));

    private List<State> Assess(Point place)
    {
        var name = place.Site.Name;
        var triggers = FindTriggers(place);
        var obstacle = _survey?.Outcome.Verdict switch
        {
            null => "no time was left for the survey",
            Verdict.Invalid => "the survey found a bug without any kill at a point",
            _ => triggers.IsEmpty ? "the survey did not execute it" : null,
        };
        if (obstacle is not null)
            return [new(new CrashResult(place.Site, CrashMode.Kill, CrashStatus.NotReached, Detail: obstacle))];
        var kill = new KillAtPoint { At = name };
        // The survey may have seen a call by chance, so the next trigger gets the second try.
        List<State> kills = [Assess(place, kill, triggers[0], retries: triggers.Length == 1)];
        if (kills[0] is { Next: null, Result.Status: CrashStatus.NotReached } && triggers.Length > 1)
            kills.Add(Assess(place, kill, triggers[1], retries: false));
        var first = triggers[kills.Count - 1];
        var others = triggers.Skip(kills.Count).Where(other => MayHaveOtherCaller(name, other))
            .Select(other => Assess(place, kill, other, retries: false));
        if (kills[^1].Result.Status != CrashStatus.Survived)
            return kills[^1] is { Next: null, Result.Status: CrashStatus.NotReached } ? [.. kills, .. others] : kills;

        return
        [
            .. kills,
            PowerLossUnsupportedReason is null
                ? Assess(place, kill with { PowerLoss = true }, first, retries: true)
                : Skip(CrashMode.PowerLoss, PowerLossUnsupportedReason),
            ChooseSecondKill(name, first) is { } second
                ? Assess(place, kill with { Then = second }, first, retries: true)
                : Skip(CrashMode.SecondKill, "its recovery executed no disk call"),
            .. others,
        ];

        State Skip(CrashMode mode, string reason) =>
            new(new CrashResult(place.Site, mode, CrashStatus.NotReached, first.Name, reason));
    }

    /// <summary>
    /// Checks whether to repeat a kill at a disk call during the activity <c>other</c>. Calls that every write makes
    /// are usually skipped, since the node would die too early.
    /// </summary>
    private bool MayHaveOtherCaller(string call, CrashTrigger other) =>
        (other.PerRun > 1 || TriesEveryTrigger) && (other == CrashTrigger.FirstStart || !IsInEveryWrite(call));

    private State Assess(Point place, KillAtPoint kill, CrashTrigger trigger, bool retries)
    {
        var (name, mode) = (place.Site.Name, SweepRun.ModeOf(kill));
        var open = new CrashResult(place.Site, mode, CrashStatus.NotReached, trigger.Name, "no time was left");
        var attempts = _attempts[(name, mode, trigger.Name)].ToList();
        if (attempts is not [.., var run])
            return new(open, new Attempt(kill, trigger, Number: 0, IsAlone: false));
        var result = open with { Run = run.Outcome.Run.Id };
        var causes = ListCauses(run);
        var own = causes.FindAll(cause => run.Kills.Length == 1 || run.Blame(cause).Contains(name));
        if (own.Count > 0 && (run.HasFired(name, mode) || IsBlamed(run, name)))
            return new(Break(run, own));
        // The other kills share a run again, without the one that broke this run.
        if (IsBlamed(run, point: null))
        {
            var again = new Attempt(kill, trigger, attempts.Count, IsAlone: false);
            return new(result with { Detail = "another kill broke its run" }, again);
        }

        if (!run.HasFired(name, mode))
        {
            var misses = attempts.Count(attempt => !attempt.HasFired(name, mode) && !IsBlamed(attempt, point: null));
            var next = retries ? new Attempt(kill, trigger, attempts.Count, IsAlone: false) : null;
            return new(Suspect() ?? result with { Detail = run.ExplainMiss(name) }, misses == 1 ? next : null);
        }

        if (causes.Count == 0 && run.Outcome.Verdict == Verdict.Valid)
            return new(result with { Status = CrashStatus.Survived, Detail = run.DescribeScratch() });
        var alone = run.Kills.Length > 1 ? new Attempt(kill, trigger, attempts.Count, IsAlone: true) : null;
        return new(Suspect() ?? result with { Detail = "its run did not decide it" }, alone);

        CrashResult Break(SweepRun shown, List<Cause> found) => result with
        {
            Status = CrashStatus.Broken,
            Run = shown.Outcome.Run.Id,
            Detail = string.Join("; ", found.Select(Describe)),
        };

        // Blame the last kill before a violation until it passes in a run of its own.
        CrashResult? Suspect() => (
            from attempt in attempts
            let after = ListCauses(attempt).FindAll(cause => cause.Points.FirstOrDefault() == name)
            where after.Count > 0
            select Break(attempt, after)).FirstOrDefault();
    }

    private static string Describe(Cause cause) =>
        cause.Known is { } known ? $"known issue {IssueReference.Parse(known, []).Id}" : cause.What;

    /// <summary>
    /// Returns a run's failure causes, except known issues that also occurred in the discovery run, which has no
    /// targeted kills.
    /// </summary>
    private List<Cause> ListCauses(SweepRun run) =>
        [.. run.Causes.Where(cause => cause.Known is null || !_survey!.Causes.Any(other => other.Known == cause.Known))];

    /// <param name="point">Null for any of its kills.</param>
    private bool IsBlamed(SweepRun run, string? point) =>
        ListCauses(run).SelectMany(run.Blame).Any(blamed => (point ?? blamed) == blamed);

    private ImmutableArray<CrashTrigger> FindTriggers(Point place) =>
        plans.Triggers.RemoveAll(one => _survey?.ListDiskCalls(one.Name).Contains(place.Site.Name) != true);

    /// <summary>
    /// Picks the disk call for a kill during recovery, preferring recovery-only calls, then calls independent of client
    /// writes.
    /// </summary>
    private string? ChooseSecondKill(string first, CrashTrigger under) =>
        _attempts[(first, CrashMode.Kill, under.Name)].Last().ListRecoveryCalls(first)
        .OrderBy(call => _survey!.ListDiskCalls(CrashTrigger.Writes.Name).Contains(call))
        .ThenBy(call => plans.Triggers.Any(trigger => _survey!.ListDiskCalls(trigger.Name).Contains(call)))
        .ThenBy(call => Hash($"{first} {call}"))
        .FirstOrDefault();

    private sealed record Attempt(KillAtPoint Kill, CrashTrigger Trigger, int Number, bool IsAlone);

    private sealed record State(CrashResult Result, Attempt? Next = null);
}
