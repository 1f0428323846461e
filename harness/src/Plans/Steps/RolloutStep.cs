using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>A step of the encryption rollout is taken. It begins only when the one before it has ended.</summary>
public sealed record RolloutStep : Step
{
    /// <summary>One of <see cref="RolloutAction"/>.</summary>
    public required string Action { get; init; }

    /// <summary>After the rollout: the id of the key that a rotation brings, or that a retirement ends.</summary>
    public uint? Key { get; init; }

    /// <summary>Null unless it is a retirement.</summary>
    internal uint? RetiredKey => Action switch
    {
        RolloutAction.RetireStorage => Key ?? KeyLifecycle.FirstStorageKey,
        RolloutAction.RetireRaft => Key ?? KeyLifecycle.FirstRaftKey,
        _ => null,
    };
}
