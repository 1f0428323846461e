using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// A node's sidecar still had data keys wrapped under the old KEK when that KEK was due to be removed.
/// </summary>
/// <param name="UnderOldKek">The ids of the keys that the old KEK opens.</param>
/// <param name="UnderNextKek">The ids of the keys that the next KEK opens.</param>
/// <param name="HadCaughtUp">Whether the node had applied everything that was committed before it was looked at.</param>
[EventType("keys-not-rewrapped")]
internal sealed record KeysNotRewrapped(ImmutableArray<uint> UnderOldKek, ImmutableArray<uint> UnderNextKek, bool HadCaughtUp)
    : EventData
{
    /// <summary>Whether the node has certainly applied a rewrap that was acknowledged earlier.</summary>
    internal bool HasApplied => HadCaughtUp || !UnderNextKek.IsEmpty;

    public override string Describe() =>
        $"keys under the old KEK: {string.Join(", ", UnderOldKek)}; "
        + $"under the next: {(UnderNextKek.IsEmpty ? "none" : string.Join(", ", UnderNextKek))}";
}
