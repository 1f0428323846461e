using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Something that happened to a cluster, with the circumstances. Coverage is counted in these.</summary>
/// <param name="Phase">The phase of the rollout.</param>
/// <param name="Event">One of <see cref="Events"/>.</param>
/// <param name="Role">One of <see cref="Roles"/>: the first of them that an active fault had hit.</param>
/// <param name="Faults">The streams of the active faults, in alphabetical order and joined by <c>+</c>; empty for none.</param>
public sealed record Situation(string Phase, string Event, string Role, string Faults)
{
    public const string Election = "election";
    public const string SnapshotInstall = "snapshot-install";
    public const string MembershipChange = "membership-change";
    public const string KeyOperation = "key-operation";

    public const string Leader = "leader";
    public const string Follower = "follower";

    /// <summary>The role of a situation without faults.</summary>
    public const string NoRole = "none";

    public const char Separator = '+';

    public static ImmutableArray<string> Events { get; } = [Election, SnapshotInstall, MembershipChange, KeyOperation];

    public static ImmutableArray<string> Roles { get; } = [Leader, Follower, NoRole];

    /// <summary>The parts of <see cref="Faults"/>.</summary>
    public string[] SplitFaults() => Faults.Split(Separator, StringSplitOptions.RemoveEmptyEntries);
}
