using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Excuses single findings, and nothing that is merely grouped with them.</summary>
public sealed record FindingsExplanation : IssueExplanation
{
    /// <summary>The signatures of the findings themselves.</summary>
    public ImmutableArray<string> Signature { get; init; } = [];

    /// <summary>The checker that reports them; null for any.</summary>
    public string? Checker { get; init; }

    /// <summary>Their <c>kind</c> in <c>verdict.json</c>; null for any.</summary>
    public string? FindingKind { get; init; }

    /// <summary>What their checker must have established about them.</summary>
    public FindingFact? Fact { get; init; }

    /// <summary>A regular expression for their message, which a later release may reword.</summary>
    public string? Message { get; init; }

    /// <summary>A regular expression for their key.</summary>
    public string? Key { get; init; }

    /// <summary>A regular expression for their file.</summary>
    public string? File { get; init; }

    /// <summary>Limits them to the nodes and the time of a trigger.</summary>
    public IssueTrigger? When { get; init; }

    /// <summary>If the first check has more such findings than this, none is excused.</summary>
    public int? AtMost { get; init; }

    /// <summary>Whether weaker anomalies of their keys are excused too, such as a stale read of a lost write.</summary>
    public bool WithEffects { get; init; }

    internal override IEnumerable<IssueTrigger> Triggers => IssueTrigger.Flatten(When);

    internal override ExplanationStage Stage => ExplanationStage.Excuse;

    internal override void CheckParameters()
    {
        Parameters.CheckSignatures(Signature);
        Parameters.CheckPattern(Message, "message");
        Parameters.CheckPattern(Key, "key");
        Parameters.CheckPattern(File, "file");
        Parameters.Require(AtMost is null or > 0, "\"at-most\" must be 1 or more");
    }

    /// <summary>A trigger may take a replay of the log, which a finding without a key is not worth then.</summary>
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
