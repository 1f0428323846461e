using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Harness.Plans.Rollouts;

/// <summary>The names of the rollout's steps, as plans and timelines spell them (spec §7 and §8).</summary>
internal static class RolloutAction
{
    /// <summary>The step that confirms that every member supports encryption (phase 0).</summary>
    public const string ConfirmCapability = "confirm-capability";
    public const string Bootstrap = "bootstrap";

    /// <summary>The step that turns on encryption of stored values (phase 1).</summary>
    public const string EnableStorageEnvelope = "enable-storage-envelope";
    public const string RotateStorage = "rotate-storage";

    /// <summary>The step that turns on encryption of Raft entries (phase 2).</summary>
    public const string EnableRaftEnvelope = "enable-raft-envelope";
    public const string RotateRaft = "rotate-raft";

    /// <summary>Wraps every data key under the next KEK.</summary>
    public const string RewrapKeys = "rewrap-keys";

    /// <summary>The step in which every node re-encrypts its old values under the active key.</summary>
    public const string RewriteValues = "rewrite-values";

    /// <summary>The step that retires a storage key, by default the first.</summary>
    public const string RetireStorage = KeyRetirement.Step + "storage-key";

    /// <summary>The step that retires a Raft key, by default the first.</summary>
    public const string RetireRaft = KeyRetirement.Step + "raft-key";

    /// <summary>Every step in the order in which an operator takes them.</summary>
    public static ImmutableArray<string> InOrder { get; } =
        [ConfirmCapability, Bootstrap, EnableStorageEnvelope, RotateStorage, EnableRaftEnvelope, RotateRaft];

    /// <summary>
    /// The key lifecycle steps that follow the rollout, in order (spec §9). A build may lack these calls.
    /// </summary>
    public static ImmutableArray<string> Afterwards { get; } = [RewrapKeys, RewriteValues, RetireStorage, RetireRaft];

    /// <summary>The rollout steps followed by the key lifecycle steps.</summary>
    internal static ImmutableArray<string> All { get; } = [.. InOrder, .. Afterwards];

    /// <summary>The position of a step in <see cref="All"/>; -1 for an unknown one.</summary>
    internal static int Position(string action) => All.IndexOf(action);

    /// <summary>Returns the step's admin call if builds may lack it; otherwise null.</summary>
    internal static string? OptionalCall(string action) => action switch
    {
        RewrapKeys => AdminCall.Rewrap,
        RewriteValues => AdminCall.Rewrite,
        RetireStorage or RetireRaft => AdminCall.Retire,
        _ => null,
    };
}
