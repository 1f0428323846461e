using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Cli.Jobs.Points;

/// <summary>An activity, such as a restart or key rotation, that makes a node execute certain disk calls.</summary>
/// <param name="Provoke">Adds the activity's steps for the target node.</param>
internal sealed record CrashTrigger(string Name, Action<Script, string> Provoke)
{
    /// <summary>The entries to write so that a lagging node needs a snapshot: more than compaction retains.</summary>
    private const int CompactedEntries = 250;

    /// <summary>The entries to write so that a node takes a snapshot.</summary>
    private const int SnapshotEntries = 70;

    public static CrashTrigger FirstStart { get; } = new(DiskCallsExecuted.FirstStart, (_, _) => { }) { PerRun = 1 };

    public static CrashTrigger Rollout { get; } =
        new("rollout", (script, _) => script.RollOut()) { PerRun = 1, SurveyEntries = 2 * SnapshotEntries };

    /// <summary>Ordinary client writes and the snapshots that they cause.</summary>
    public static CrashTrigger Writes { get; } =
        new("writes", (_, _) => { }) { SurveyEntries = 3 * SnapshotEntries };

    /// <summary>All triggers, cheapest first.</summary>
    public static ImmutableArray<CrashTrigger> All { get; } =
    [
        Writes,
        new("restart", (script, node) => script.Do(new Kill(), 0, node)),
        Rotate("storage-rotation", RolloutAction.RotateStorage) with
        {
            Fits = settings => !settings.Unencrypted,
        },
        Rotate("raft-rotation", RolloutAction.RotateRaft) with
        {
            Fits = settings => settings is { Unencrypted: false, GroupCount: 1 },
            SurveyEntries = SnapshotEntries,
        },
        new("snapshot-install", ForceSnapshot),
        new("snapshot-send", (script, _) => ForceSnapshot(script, FaultTarget.Follower(1)))
        {
            Target = FaultTarget.Leader,
        },
        Rollout,
        FirstStart,
        new("replacement", (script, node) => script.Do(new ReplaceMember(), 0, node))
        {
            Fits = settings => settings.GroupCount == 1,
            PerRun = 1,
        },
    ];

    public string Target { get; init; } = FaultTarget.Follower(1);

    /// <summary>How many kills share a run.</summary>
    public int PerRun { get; init; } = 8;

    /// <summary>
    /// How many more log entries to wait for while discovering which disk calls this activity causes.
    /// </summary>
    public int SurveyEntries { get; init; } = 10;

    public Predicate<PlanSettings> Fits { get; init; } = _ => true;

    /// <summary>The rollout step that this activity repeats; null if it is no rotation.</summary>
    public string? Rotation { get; private init; }

    private static CrashTrigger Rotate(string name, string action) =>
        new(name, (script, _) => script.Take(action, NextKey(script))) { Rotation = action };

    private static void ForceSnapshot(Script script, string node)
    {
        var cut = script.Begin(new SnapshotLag(), node);
        script.Grow(CompactedEntries).End(cut);
    }

    /// <summary>Returns a key id above all that earlier steps have used.</summary>
    private static uint NextKey(Script script) => (uint)script.Steps.Length;
}
