using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>A step of the encryption rollout. Rollout steps never overlap each other.</summary>
internal sealed record RolloutStep : Step
{
    /// <summary>One of <see cref="RolloutAction"/>.</summary>
    public required string Action { get; init; }

    /// <summary>The id of the key to rotate to or retire, for steps after the rollout.</summary>
    public uint? Key { get; init; }

    /// <summary>The id of the key that this step retires; null for other actions.</summary>
    internal uint? RetiredKey => Action switch
    {
        RolloutAction.RetireStorage => Key ?? KeyLifecycle.FirstStorageKey,
        RolloutAction.RetireRaft => Key ?? KeyLifecycle.FirstRaftKey,
        _ => null,
    };
}
