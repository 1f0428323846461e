using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>
/// An area that a known bug breaks entirely: in runs that meet all the conditions, the listed checkers' violations
/// count as not tested.
/// </summary>
internal sealed record Quarantine
{
    /// <summary>
    /// The checkers that cannot be quarantined, because they test neither consistency nor availability.
    /// </summary>
    private static readonly ImmutableArray<string> NeverQuarantined =
    [
        "canary-scan", "readable-keys", "bytes", "nonces", "writer-registry", "sidecars", "key-operations",
        "refusals", "admin", "rollout", "coverage", "stats", "compaction", "error-codes", "replies",
    ];

    /// <summary>The quarantined checkers, named as in <c>verdict.json</c>.</summary>
    public ImmutableArray<string> Checkers { get; init; } = [];

    /// <summary>The minimum number of Raft groups for the quarantine to apply.</summary>
    public int? MinGroups { get; init; }

    /// <summary>The workloads, of which a run must use at least one; empty for any.</summary>
    public ImmutableArray<string> Workloads { get; init; } = [];

    /// <summary>The faults, of which a run must have actually injected at least one; empty for any.</summary>
    public ImmutableArray<string> Faults { get; init; } = [];

    /// <summary>The scenarios to which the quarantine applies; empty for any.</summary>
    public ImmutableArray<string> Scenarios { get; init; } = [];

    /// <summary>
    /// Checks whether a known issue may set a checker's violations aside. The cleartext and nonce checkers, for
    /// example, always count.
    /// </summary>
    public static bool CanName(string checker) => !NeverQuarantined.Contains(checker);

    internal bool AppliesTo(Plan plan, ImmutableArray<RunEvent> timeline) =>
        plan.Settings.GroupCount >= (MinGroups ?? 0)
        && Allows(Workloads, plan.Settings.Workload.Split(',', StringSplitOptions.TrimEntries))
        && Allows(Faults, timeline.Where(entry => entry.Kind == RunEventKind.FaultBegin).Select(entry => entry.Name))
        && Allows(Scenarios, [plan.Scenario?.Name ?? ""]);

    /// <exception cref="FormatException">It would cover nothing or too much; the message has the remedy.</exception>
    internal void Validate()
    {
        if (Checkers.IsEmpty)
            throw new FormatException("the quarantine lacks \"checkers\": list those that the bug spoils");
        if (Checkers.Concat(Workloads).Concat(Faults).Concat(Scenarios).Any(string.IsNullOrWhiteSpace))
            throw new FormatException("the quarantine has an empty name: complete or remove it");
        if (Checkers.FirstOrDefault(NeverQuarantined.Contains) is { } checker)
        {
            throw new FormatException($"{checker} cannot be quarantined, only checks of consistency and availability: "
                + "describe its findings under \"explains\"");
        }

        if (MinGroups < 2)
            throw new FormatException("\"min-groups\" must be 2 or more");
        if (MinGroups is null && Workloads.IsEmpty && Faults.IsEmpty && Scenarios.IsEmpty)
        {
            throw new FormatException("the quarantine would cover every run: "
                + "give \"min-groups\", \"workloads\", \"faults\" or \"scenarios\"");
        }
    }

    private static bool Allows(ImmutableArray<string> names, IEnumerable<string> ofRun) =>
        names.IsEmpty || ofRun.Any(names.Contains);
}
