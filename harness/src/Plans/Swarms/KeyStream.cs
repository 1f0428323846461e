using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>
/// Schedules a swarm plan's key operations: the rollout with its associated faults, then a random legal sequence of
/// rotations, rewrites, retirements and a rewrap.
/// </summary>
internal sealed class KeyStream(Draft draft, SwarmOffer offer)
{
    /// <summary>The log entries to wait for before a rotation, so that every key encrypts some data.</summary>
    private const int EntriesPerKey = 10;

    /// <summary>
    /// The number of snapshots needed before no retained snapshot uses an old key, so that it can be retired.
    /// </summary>
    private const int SnapshotsToForget = 4;

    private const int MaxSteps = 20;

    /// <summary>The choices for the fraction of the plan that the rollout takes.</summary>
    private static readonly double[] RolloutShares = [0.1, 0.2, 0.3, 0.5];

    /// <summary>The choices for the maximum pause between key operations, in seconds.</summary>
    private static readonly double[] Paces = [0.5, 1.5, 3];
    private static readonly TimeSpan LongestRetirement = TimeSpan.FromSeconds(6);

    private readonly KeyLifecycle _keys = new();
    private TimeSpan _clock = StepWriter.WarmUp;

    /// <summary>The id of the stream's last step; empty if it has none.</summary>
    public ImmutableArray<string> Last { get; private set; } = [];

    /// <summary>The fault that stops a node for a capture before old values are rewritten; null if there is none.</summary>
    public string? CaptureFault { get; private set; }

    private TimeSpan RetirementTime => draft.TimeOfEntries(SnapshotsToForget * (double)draft.Settings.Tuning.EntriesPerSnapshot);

    /// <summary>
    /// Checks whether a fault must be ordered among the encryption rollout's steps. This holds for admin faults, and
    /// for faults that must follow a step or may perform one.
    /// </summary>
    public static bool IsTiedToRollout(Fault fault) =>
        fault.MayTakeStep || fault.Group == FaultGroup.Admin || fault.PlanEpisode(new Chance(3, new SeededRandom(0))).Behind is not null;

    /// <param name="tied">The plan's faults that are tied to the rollout.</param>
    public void Write(List<Fault> tied)
    {
        if (draft.Settings.Unencrypted)
            return;
        var last = _clock + ((draft.End - _clock) * draft.Random.Pick(RolloutShares));
        var times = RolloutAction.InOrder.Select(_ => draft.Random.Between(_clock, last > _clock ? last : _clock)).Order().ToList();
        foreach (var (done, action) in RolloutAction.InOrder.Index())
        {
            if (done > 0)
                AddTiedFaults(tied, done);
            _clock = times[done] > _clock ? times[done] : _clock;
            AddStep(action, action, key: null);
        }

        if (!SwarmSettings.IsBulky(draft.Settings))
            WriteLifecycle();
    }

    private void AddTiedFaults(List<Fault> tied, int stepsDone)
    {
        const double Share = 0.35;
        var previous = RolloutAction.InOrder[stepsDone - 1];
        foreach (var episode in tied.Select(draft.PlanEpisode))
        {
            var after = episode.Parts[0].Fault.After;
            var isDue = episode.Behind is { } step
                ? step == previous
                : (after is null || RolloutAction.Position(after) < stepsDone) && draft.Draw(Share);
            if (isDue && draft.Moments.AllowsAfter(episode, stepsDone))
                AddFault(episode);
        }
    }

    private void WriteLifecycle()
    {
        const double Share = 0.7;
        var actions = RolloutAction.Afterwards.Where(IsPossible).Prepend(RolloutAction.RotateRaft).Prepend(RolloutAction.RotateStorage)
            .Where(_ => draft.Draw(Share))
            .ToList();
        var pace = draft.Random.Pick(Paces);
        while (draft.KeySteps.Count < MaxSteps && ListNext(actions) is { Count: > 0 } choices && (_clock += draft.Chance.Seconds(0, pace)) < draft.End)
        {
            var (action, key) = draft.Random.Pick(draft.Random.Pick(choices));
            if (action is RolloutAction.RewriteValues or RolloutAction.RetireStorage or RolloutAction.RetireRaft)
                CaptureOnce();
            if (action == RolloutAction.RewrapKeys)
            {
                actions.Remove(action);
                GiveSecondKek();
            }

            // The rewrite that follows finishes the slow one, and has its result checked.
            var meetsRewrite = action == RolloutAction.RotateStorage
                && actions.Contains(RolloutAction.RewriteValues) && TryBeginRewrite();
            AddOperation(action, key);
            if (meetsRewrite)
                AddOperation(RolloutAction.RewriteValues, key: null);
        }
    }

    /// <summary>
    /// May add a slow background re-encryption to the plan, unless one already followed the last storage key rotation.
    /// Returns whether it was added.
    /// </summary>
    private bool TryBeginRewrite()
    {
        const double Share = 0.5;
        var last = draft.KeySteps.Select(done => done.Step.Action).Last(action =>
            action is RolloutAction.RotateStorage or RolloutAction.RewriteValues or RolloutAction.RetireStorage);
        if (last != RolloutAction.RotateStorage || offer.SlowRewrite is not { } fault || !draft.Draw(Share))
            return false;
        CaptureOnce();
        AddFault(draft.PlanEpisode(fault));
        return true;
    }

    private void AddOperation(string action, uint? key)
    {
        if (key is not null)
            _keys.TryApply(action, key.Value);
        AddStep(string.Create(CultureInfo.InvariantCulture, $"k{draft.KeySteps.Count + 1}-{action}"), action, key);
        _clock += action is RolloutAction.RetireStorage or RolloutAction.RetireRaft
            ? RetirementTime
            : TimeSpan.FromSeconds(0.5);
    }

    /// <summary>Lists the legal next key operations, grouped by action.</summary>
    private List<List<(string Action, uint? Key)>> ListNext(List<string> actions) =>
    [
        .. _keys.Next.Select(next => (next.Action, Key: (uint?)next.Key))
            .Concat([(RolloutAction.RewriteValues, null), (RolloutAction.RewrapKeys, null)])
            .Where(next => actions.Contains(next.Action))
            .GroupBy(next => next.Action, StringComparer.Ordinal)
            .Select(same => same.ToList()),
    ];

    private bool IsPossible(string action) => action switch
    {
        _ when IsMissing(RolloutAction.OptionalCall(action)!) => false,
        RolloutAction.RewrapKeys => offer.SecondKek is { } fault && draft.Moments.Allows(fault),
        RolloutAction.RetireStorage => RetirementTime <= LongestRetirement && !IsMissing(AdminCall.Rewrite),
        RolloutAction.RetireRaft => RetirementTime <= LongestRetirement && draft.Settings.GroupCount == 1,
        _ => true,
    };

    private bool IsMissing(string call) =>
        offer.UnimplementedCalls.Contains(call)
        || draft.Settings.Avoid.Any(avoided => avoided.Commands.Contains(call, StringComparer.OrdinalIgnoreCase));

    private void GiveSecondKek()
    {
        foreach (var node in NodeIds.All(draft.Settings.Nodes))
            AddFault(Episode.Of(offer.SecondKek! with { Targets = [node] }, TimeSpan.Zero, TimeSpan.FromSeconds(1.5)));
    }

    /// <summary>
    /// Adds one pause for a disk capture, before rewrites and compactions destroy the data encrypted under old keys.
    /// </summary>
    private void CaptureOnce()
    {
        if (CaptureFault is null && offer.Pause is { } pause && draft.Settings.Captures > 0)
            CaptureFault = AddFault(Episode.Of(pause with { Targets = [draft.Chance.Follower()] }, TimeSpan.Zero)).Id;
    }

    private DraftFault AddFault(Episode episode)
    {
        var fault = draft.AddFault(_clock, episode, new Trigger { At = PlanBuilder.Round(_clock), After = Last });
        (_clock, Last) = (fault.To, [fault.EndId]);
        return fault;
    }

    private void AddStep(string id, string action, uint? key)
    {
        var isRotation = action is RolloutAction.RotateStorage or RolloutAction.RotateRaft;
        var when = new Trigger { At = PlanBuilder.Round(_clock), After = Last, Entries = isRotation ? EntriesPerKey : 0 };
        draft.AddKeyStep(_clock, id, action, key, when);
        Last = [id];
    }
}
