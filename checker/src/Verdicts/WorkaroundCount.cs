using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>How often a run used a workaround: an item of <c>workarounds</c> in <c>verdict.json</c>.</summary>
/// <param name="Issue">The id of the known issue that asks for it.</param>
/// <param name="Uses">How often it was completed.</param>
/// <param name="Failures">How often it could not be completed.</param>
internal sealed record WorkaroundCount(string Name, string Issue, int Uses, int Failures)
{
    /// <summary>
    /// Counts each workaround's uses and failures, in order of first use. Attempts that the build rejected are not
    /// counted.
    /// </summary>
    public static ImmutableArray<WorkaroundCount> In(IEnumerable<RunEvent> timeline) =>
    [
        .. from used in WorkaroundUsed.In(timeline)
           where used.Refusal is null
           group used by (used.Workaround, used.Issue) into same
           let failures = same.Count(used => used.Failure is not null)
           select new WorkaroundCount(same.Key.Workaround, same.Key.Issue, same.Count() - failures, failures),
    ];

    public override string ToString() =>
        $"{Name} (known issue {Issue}): {Uses} {(Uses == 1 ? "use" : "uses")}"
        + (Failures == 0 ? "" : $", {Failures} failed");
}
