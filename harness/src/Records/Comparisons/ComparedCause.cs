using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Comparisons;

/// <summary>One cause in a comparison of two builds.</summary>
internal sealed record ComparedCause(string Signature, CauseStatus Status, Tally Candidate, Tally Base)
{
    /// <summary>The folder of the first run in which the cause occurred.</summary>
    public string? Run { get; init; }

    /// <summary>
    /// The known issue that covers the cause, as named in verdicts. Several issues can share a signature.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Known { get; init; }

    /// <inheritdoc cref="CauseIdentity.Step"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Step { get; init; }

    /// <summary>Whether a run of either build showed it as part of exposed data or a lost write.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGrave { get; init; }

    /// <inheritdoc cref="CauseIdentity.Appearance"/>
    [JsonIgnore]
    public string Appearance => new CauseIdentity(Signature, Signature) { Step = Step }.Appearance;

    /// <summary>Whether it is only a reply that a model rejects.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsWrongAnswer { get; init; }

    [JsonIgnore]
    public Ruling Ruling => Status switch
    {
        CauseStatus.Fixed => Ruling.Absent,
        CauseStatus.Shared or CauseStatus.SharedElsewhere or CauseStatus.Accepted => Ruling.Alike,
        CauseStatus.SeenOnce => Ruling.Once,
        CauseStatus.Undecided => Ruling.Undecided,
        _ => Ruling.Worse,
    };

    public Verdict Verdict => FindingVerdicts.OfCompared(Ruling, IsGrave, IsWrongAnswer);

    /// <summary>Whether it is unlisted, worse than a wrong answer, and neither proven nor cleared.</summary>
    [JsonIgnore]
    public bool IsOpenHarm => this is { Verdict: Verdict.Unknown, Known: null, IsWrongAnswer: false };

    private string Words => Status switch
    {
        CauseStatus.New => "new",
        CauseStatus.MoreFrequent => "more frequent",
        CauseStatus.MoreDamage => $"more damage, {Candidate.Findings} findings where the base has {Base.Findings}",
        CauseStatus.NotFixed => "not fixed",
        CauseStatus.Fixed => "fixed",
        CauseStatus.Shared => "also in the base",
        CauseStatus.SharedElsewhere => "in the base under another plan",
        CauseStatus.Accepted => "known, and not shown to be worse",
        CauseStatus.SeenOnce => "seen once",
        _ => "unknown",
    };

    /// <summary>Records the ruling on a cause's trials, with the words for it.</summary>
    public static ComparedCause Of(string signature, TriedFinding found)
    {
        var theirs = found.Base!.Value;
        var status = Rule.Decide(found) switch
        {
            Ruling.Worse when theirs.Shown == 0 => CauseStatus.New,
            Ruling.Worse => Rule.IsProvenMoreFrequent(found) ? CauseStatus.MoreFrequent : CauseStatus.MoreDamage,
            Ruling.Alike when theirs.Shown > 0 => CauseStatus.Shared,
            Ruling.Alike => found.Elsewhere.Shown > 0 ? CauseStatus.SharedElsewhere : CauseStatus.Accepted,
            Ruling.Once => CauseStatus.SeenOnce,
            _ => CauseStatus.Undecided,
        };
        theirs = status == CauseStatus.SharedElsewhere ? theirs.Add(found.Elsewhere) : theirs;
        return new(signature, status, found.Candidate.Runs == 0 ? found.First : found.Candidate, theirs)
        {
            IsWrongAnswer = found.Severity == Severity.WrongAnswer,
        };
    }

    /// <summary>The status and the counts, as in <c>new (your change: 4 of 4 runs; base: 0 of 4)</c>.</summary>
    public string FormatStatus() => $"{Words} (your change: {Candidate} runs; base: {Base})";

    public override string ToString() => $"{FormatStatus()}: {PrintableText.Of(Appearance)}"
        + (Known is null ? "" : $" ({PrintableText.Of(IssueReference.Parse(Known).Id)})");
}
