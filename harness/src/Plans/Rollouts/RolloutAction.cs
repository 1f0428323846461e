using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Harness.Plans.Rollouts;

/// <summary>The names of the rollout's steps, as plans and timelines spell them (spec §7 and §8).</summary>
public static class RolloutAction
{
    /// <summary>Phase 0: every member says that it is capable.</summary>
    public const string ConfirmCapability = "confirm-capability";
    public const string Bootstrap = "bootstrap";

    /// <summary>Phase 1.</summary>
    public const string EnableStorageEnvelope = "enable-storage-envelope";
    public const string RotateStorage = "rotate-storage";

    /// <summary>Phase 2.</summary>
    public const string EnableRaftEnvelope = "enable-raft-envelope";
    public const string RotateRaft = "rotate-raft";

    /// <summary>Wraps every data key under the next KEK.</summary>
    public const string RewrapKeys = "rewrap-keys";

    /// <summary>Every node seals its old values under the active key.</summary>
    public const string RewriteValues = "rewrite-values";

    /// <summary>Ends the first storage key.</summary>
    public const string RetireStorage = KeyRetirement.Step + "storage-key";

    /// <summary>Ends the first raft key.</summary>
    public const string RetireRaft = KeyRetirement.Step + "raft-key";

    /// <summary>Every step in the order in which an operator takes them.</summary>
    public static ImmutableArray<string> InOrder { get; } =
        [ConfirmCapability, Bootstrap, EnableStorageEnvelope, RotateStorage, EnableRaftEnvelope, RotateRaft];

    /// <summary>The life of keys after the rollout (spec §9), in the order in which it makes sense. A node may lack these calls.</summary>
    public static ImmutableArray<string> Afterwards { get; } = [RewrapKeys, RewriteValues, RetireStorage, RetireRaft];

    /// <summary>Every step that there is, in order.</summary>
    internal static ImmutableArray<string> All { get; } = [.. InOrder, .. Afterwards];

    /// <summary>The position of a step in <see cref="All"/>; -1 for an unknown one.</summary>
    internal static int Position(string action) => All.IndexOf(action);

    /// <summary>The admin call of a step that a node may lack; null for a step that every node has.</summary>
    internal static string? OptionalCall(string action) => action switch
    {
        RewrapKeys => AdminCall.Rewrap,
        RewriteValues => AdminCall.Rewrite,
        RetireStorage or RetireRaft => AdminCall.Retire,
        _ => null,
    };
}
