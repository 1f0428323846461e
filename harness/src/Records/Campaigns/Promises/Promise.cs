using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>A promise of the design that can be seen from outside. The probes with its id belong to it.</summary>
/// <param name="Id">Its stable name.</param>
/// <param name="Section">Where the specification makes it.</param>
/// <param name="Text">One sentence for an operator.</param>
internal sealed record Promise(string Id, string Section, string Text)
{
    /// <summary>What it means for an operator if it is not kept.</summary>
    public required string Risk { get; init; }

    /// <summary>Where the sentence says more than its evidence can show; null if it does not.</summary>
    public string? Limit { get; init; }

    /// <summary>Whether the suite's repair of a tampered node could make it hold.</summary>
    public bool IsHelpedByRepair { get; init; }

    /// <summary>The counters, besides those of its probes, that must all be above zero for it to be kept.</summary>
    public ImmutableArray<PromiseEvidence> Evidence { get; init; } = [];

    /// <summary>The signatures of the findings that break it, or their leading parts.</summary>
    public ImmutableArray<string> BrokenBy { get; init; } = [];

    /// <summary>The names under which runs list it as not tested, besides its id and <see cref="After"/>.</summary>
    public ImmutableArray<string> Needs { get; init; } = [];

    /// <summary>The fault or step that it is about. Only scenarios that have it count then, for or against.</summary>
    public string? After { get; init; }

    /// <summary>A planted defect of the reference node that breaks it.</summary>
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

    /// <summary>An entry need not name a promise that its signature breaks in any kind of run.</summary>
    public bool IsBrokenBy(KnownIssue issue) => issue.Breaks.Contains(Id)
        || (After is null && issue.Signature.Append(issue.Mechanism ?? "").Concat(issue.Consequences).Any(IsBrokenBy));

    public bool IsMeantBy(Untested item) => item.Name == Id || item.Name == After || Needs.Contains(item.Name);
}
