using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Chooses the timeout of each call and wait in a step of a life.</summary>
internal static class StepTimeouts
{
    public static readonly TimeSpan Usual = TimeSpan.FromSeconds(10), Long = 4 * Usual;

    /// <summary>A damaged node gets less time, since it may never recover.</summary>
    private static readonly TimeSpan Damaged = TimeSpan.FromSeconds(3);

    public static TimeSpan Choose(Life life, bool isReplay) => life.Step.Action switch
    {
        // elastickv syncs each row of the registry.
        KeyCall { OtherWriters: > 0 } => Long,

        // elastickv waits 5 s for a member that does not answer.
        KeyCall { IsCutover: true } when life.ListFaults().Exists(fault =>
            fault.Step.Action is KeyCall { Verb: KeyVerb.Add } or ClusterStep.Join { IsMisnamed: true }) => Usual,
        _ => life.IsDamaged ? Damaged * (isReplay ? 2 : 1) : Usual,
    };
}
