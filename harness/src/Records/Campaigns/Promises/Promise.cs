using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>An externally observable guarantee of the encryption design. Probes refer to it by id.</summary>
/// <param name="Section">The section of the specification.</param>
/// <param name="Text">One sentence for an operator.</param>
internal sealed record Promise(string Id, string Section, string Text)
{
    /// <summary>The consequence for an operator if the guarantee is violated.</summary>
    public required string Risk { get; init; }

    /// <summary>A caveat on how much of the guarantee the tests cover; null for none.</summary>
    public string? Limit { get; init; }

    /// <summary>Whether the suite's repair of a tampered node could mask a violation.</summary>
    public bool IsHelpedByRepair { get; init; }

    /// <summary>
    /// The checker counters, besides those of the probes, that must all be positive for the guarantee to count as
    /// verified.
    /// </summary>
    public ImmutableArray<PromiseEvidence> Evidence { get; init; } = [];

    /// <summary>The signatures, or signature prefixes, of findings that violate the guarantee.</summary>
    public ImmutableArray<string> BrokenBy { get; init; } = [];

    /// <summary>
    /// The features needed to test the guarantee. Its own id and the fault or step in <see cref="After"/> are
    /// implicitly included.
    /// </summary>
    public ImmutableArray<string> Needs { get; init; } = [];

    /// <summary>
    /// The fault or step that the guarantee concerns. If set, only scenarios that include it can verify or violate the
    /// guarantee.
    /// </summary>
    public string? After { get; init; }

    /// <summary>A planted reference node defect that violates the guarantee.</summary>
    public required string Defect { get; init; }

    public IEnumerable<PromiseEvidence> AllEvidence => Probes.All
        .Where(probe => probe.Promise == Id && !probe.IsExtra)
        .Select(probe => new PromiseEvidence(ProbeChecker.Title, probe.Name, probe.Name))
        .Concat(Evidence);

    public bool AppliesTo(Plan plan) => After is null
        || (plan.Scenario is not null && CampaignGap.Planned(plan).Contains(After, StringComparer.Ordinal));

    public bool IsBrokenBy(Cause cause) => cause.Parts.Any(part => IsBrokenBy(part.Signature));

    public bool IsBrokenBy(string signature) => BrokenBy
        .AddRange($"{ProbeChecker.Broken}: {Id}", $"{ProbeChecker.WrongReason}: {Id}")
        .Any(prefix => $"{signature}: ".StartsWith($"{prefix}: ", StringComparison.Ordinal));

    /// <summary>
    /// Checks whether a known issue violates this guarantee. The issue must name the guarantee or, if <c>After</c> is
    /// null, have a matching failure signature.
    /// </summary>
    public bool IsBrokenBy(KnownIssue issue) => issue.Breaks.Contains(Id)
        || (After is null && issue.Signature.Append(issue.Mechanism ?? "").Concat(issue.Consequences).Any(IsBrokenBy));

    public bool DependsOn(Untested item) => item.Name == Id || item.Name == After || Needs.Contains(item.Name);
}
