using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A unit of coverage: a cluster event together with the rollout phase and the active faults.</summary>
/// <param name="Event">One of <see cref="Events"/>.</param>
/// <param name="Role">One of <see cref="Roles"/>: the first of them that an active fault had hit.</param>
/// <param name="Faults">The streams of the active faults, in alphabetical order and joined by <c>+</c>; empty for none.</param>
internal sealed record Situation(string Phase, string Event, string Role, string Faults)
{
    public const string Election = "election";
    public const string SnapshotInstall = "snapshot-install";
    public const string MembershipChange = "membership-change";
    public const string KeyOperation = "key-operation";

    public const string Leader = "leader";
    public const string Follower = "follower";

    /// <summary>The role recorded when no fault is active.</summary>
    public const string NoRole = "none";

    public const char Separator = '+';

    public static ImmutableArray<string> Events { get; } = [Election, SnapshotInstall, MembershipChange, KeyOperation];

    public static ImmutableArray<string> Roles { get; } = [Leader, Follower, NoRole];

    public string[] SplitFaults() => Faults.Split(Separator, StringSplitOptions.RemoveEmptyEntries);
}
