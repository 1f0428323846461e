using System.Globalization;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>
/// Formats and parses fault targets: a node id such as <c>n2</c>; <c>leader</c>, resolved at injection;
/// <c>follower-2</c>, the second node after the leader in cyclic id order; or <c>same-as:f3</c>, the targets of fault
/// f3.
/// </summary>
internal static class FaultTarget
{
    public const string Leader = "leader";
    /// <summary>
    /// The target that means the node where the trigger's event was observed, or the leader if it was not.
    /// </summary>
    public const string Observed = "observed";

    private const string FollowerPrefix = "follower-";
    private const string SameAsPrefix = "same-as:";
    private const string GroupPrefix = "leader-of-";

    /// <summary>
    /// The leader of a Raft group, counted from 1. <see cref="Leader"/> is that of the default group.
    /// </summary>
    public static string LeaderOf(int group) =>
        group == 1 ? Leader : string.Create(CultureInfo.InvariantCulture, $"{GroupPrefix}{group}");

    /// <summary>The n of <c>leader-of-n</c>; null if the target is something else.</summary>
    public static int? LeaderGroup(string target) => NumberAfter(GroupPrefix, target);

    public static string Follower(int ordinal) => string.Create(CultureInfo.InvariantCulture, $"{FollowerPrefix}{ordinal}");

    public static string SameAs(string faultId) => SameAsPrefix + faultId;

    /// <summary>The n of <c>follower-n</c>, from 1; null if the target is something else.</summary>
    public static int? FollowerOrdinal(string target) => NumberAfter(FollowerPrefix, target);

    /// <summary>The fault of <c>same-as:fault</c>; null if the target is something else.</summary>
    public static string? SameAsFault(string target) =>
        target.StartsWith(SameAsPrefix, StringComparison.Ordinal) ? target[SameAsPrefix.Length..] : null;

    private static int? NumberAfter(string prefix, string target) =>
        target.StartsWith(prefix, StringComparison.Ordinal)
        && int.TryParse(target.AsSpan(prefix.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number > 0
            ? number
            : null;
}
