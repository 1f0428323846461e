using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>Probes that send admin calls concurrently, or to a node without a sidecar path.</summary>
internal static class OperatorProbes
{
    /// <summary>The learners that the concurrent membership changes add and remove.</summary>
    public static readonly ImmutableArray<string> Learners = ["absent1", "absent2", "absent3"];

    private const string Answers = "admin-answers-true";

    public static readonly Probe KeyChange = Racing("a key change among concurrent calls");
    public static readonly Probe Keys = Racing("a read of the keys among concurrent calls");
    public static readonly Probe MemberChange = Racing("a membership change among concurrent calls");
    public static readonly Probe Members = Racing("the list of members after concurrent changes");
    public static readonly Probe AtFollower =
        Racing("a change at a follower among concurrent calls", ErrorTexts.NotLeader);

    public static readonly Probe CallWithoutPath =
        new("mutations-need-all-flags", "a mutating call without a sidecar path", "not configured") { IsExtra = true };

    public static readonly Probe CapabilityWithoutPath =
        new("capability-true", "GetCapability without a sidecar path") { Topic = "no path", IsExtra = true };

    private static Probe Racing(string name, string? reason = null) =>
        new(Answers, name, reason) { Topic = "concurrent calls", IsExtra = true, IsConcurrent = reason is null };
}
