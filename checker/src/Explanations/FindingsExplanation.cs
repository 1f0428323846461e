using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>A known-issue rule that matches individual findings, but not others grouped under the same cause.</summary>
internal sealed record FindingsExplanation : IssueExplanation
{
    /// <summary>The signatures to match, compared with each finding's own rather than its cause's.</summary>
    public ImmutableArray<string> Signature { get; init; } = [];

    /// <summary>The checker that must have reported the finding; null for any.</summary>
    public string? Checker { get; init; }

    /// <summary>The finding's required <c>kind</c> in <c>verdict.json</c>; null for any.</summary>
    public string? FindingKind { get; init; }

    /// <summary>A fact that the finding must carry; null for any.</summary>
    public FindingFact? Fact { get; init; }

    /// <summary>A regular expression for the finding's message, which a later release may reword.</summary>
    public string? Message { get; init; }

    /// <summary>A regular expression that the finding's key must match.</summary>
    public string? Key { get; init; }

    /// <summary>A regular expression that the finding's file path must match.</summary>
    public string? File { get; init; }

    /// <summary>The trigger whose nodes and time window the findings must fall in; null for the whole run.</summary>
    public IssueTrigger? When { get; init; }

    /// <summary>The maximum number of matching findings. If a run has more, none is attributed to the issue.</summary>
    public int? AtMost { get; init; }

    /// <summary>
    /// Whether weaker anomalies on the same keys also match, such as a stale read after a lost write.
    /// </summary>
    public bool WithEffects { get; init; }

    internal override IEnumerable<IssueTrigger> Triggers => IssueTrigger.Flatten(When);

    internal override void CheckParameters()
    {
        Parameters.CheckSignatures(Signature);
        Parameters.CheckPattern(Message, "message");
        Parameters.CheckPattern(Key, "key");
        Parameters.CheckPattern(File, "file");
        Parameters.Require(AtMost is null or > 0, "\"at-most\" must be 1 or more");
    }

    /// <summary>
    /// Returns false for a finding without a key when <c>Key</c> is set. This avoids evaluating the rule's trigger.
    /// </summary>
    internal override bool MayExcuse(Finding finding) => Key is null || finding.Key is not null;

    internal override void Apply(ExplanationContext context)
    {
        var evidence = context.Evidence;
        var windows = context.FindWindows(When);
        var similar = evidence.Violations.FindAll(IsSimilar);
        if (similar.Count > AtMost)
        {
            context.Decline($"it allows {AtMost} such findings, and the run has {similar.Count}");
            return;
        }

        if (!similar.TrueForAll(IsTriggered))
            context.Decline("a finding like it lacks its trigger or is beyond its bounds");
        foreach (var error in evidence.Violations.Where(IsOtherError).Where(IsTriggered))
            NearMatches.ReportFinding(context, Signature, error);
        context.Excuse(finding => IsSimilar(finding) && IsTriggered(finding));
        var effects = new AnomalyEffects(evidence, similar.Where(IsTriggered), windows);
        context.Excuse(effects.RestsOnExcusedRead);
        if (WithEffects)
            context.Excuse(effects.IsWeakerAnomaly);

        bool IsOtherError(Finding finding) => !Signature.Contains(evidence.SignatureOf(finding))
            && evidence.MechanismOf(finding).Name is MechanismCatalogue.KeepsFailing or MechanismCatalogue.Unavailable;

        bool IsSimilar(Finding finding) => Signature.Contains(evidence.SignatureOf(finding))
            && (Checker is null || Checker == finding.Checker)
            && (FindingKind is null || FindingKind == finding.Kind)
            && (Fact is null || Fact == finding.Fact)
            && Parameters.Matches(Message, finding.Message)
            && (Parameters.Matches(Key, finding.Key) || Parameters.Matches(Key, KeyEndings.Remove(finding.Key)))
            && Parameters.Matches(File, finding.File);

        // What is on a disk stays there after the trigger's effect has ended.
        bool IsTriggered(Finding finding) => evidence.TimeOf(finding) is var time && windows.Exists(window =>
            window.Concerns(finding.Node) && (finding.Capture is null ? window.Covers(time) : time >= window.Begin));
    }
}
