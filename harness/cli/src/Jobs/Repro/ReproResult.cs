using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>The result of trying to reproduce one bug on one build.</summary>
/// <param name="Verdict">Invalid if the test failed; valid if enough attempts reached the trigger and passed.</param>
/// <param name="Reason">The justification, as a clause.</param>
internal sealed record ReproResult(Verdict Verdict, string Reason)
{
    /// <summary>The requests or steps that demonstrate the bug or explain the failed attempt.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>The row and its wrong reply, without the names that vary from round to round; null for none.</summary>
    public string? WrongReply { get; init; }

    /// <summary>The life that has failed, if one has.</summary>
    public FailedLife? Life { get; init; }

    /// <summary>Whether the build did something wrong that is not this bug's symptom. It must be reported.</summary>
    public bool IsOtherFailure { get; init; }

    /// <summary>Whether the bug's own symptom has shown. For a plain request file, every failure does.</summary>
    public bool ShowsBug => Verdict == Verdict.Invalid && !IsOtherFailure;

    /// <summary>Whether the reproduction needs what this build or machine lacks.</summary>
    public bool IsUnsupported { get; init; }

    /// <summary>Whether a campaign's time for fixed bugs ended before all rounds were sent.</summary>
    public bool IsCutShort { get; init; }

    public string Status => Verdict switch
    {
        Verdict.Invalid => ShowsBug ? "still there" : "fail",
        Verdict.Valid => "gone",
        _ => "did not show",
    };

    /// <summary>Says what was refused, since an unrelated error can pass for the intended refusal.</summary>
    public static ReproResult Gone(string reason, IEnumerable<string> refusals) =>
        new(Verdict.Valid, string.Join("; ", refusals.Distinct(StringComparer.Ordinal).Take(3).Prepend(reason)));

    /// <summary>Adds a later trial. Another failure outlasts a pass, and is named beside the bug.</summary>
    public ReproResult Then(ReproResult next) => IsOtherFailure
        ? next.ShowsBug ? next with { Details = [.. next.Details, $"Before that, {Reason}."] } : this
        : Verdict == Verdict.Unknown && next.Verdict == Verdict.Valid ? this : next;

    /// <summary>
    /// Checks whether the result only counts as not tested. A fix that a list records reaches every build and machine,
    /// and its reproduction cannot run on all of them.
    /// </summary>
    public bool IsUntested(KnownIssue issue) =>
        Verdict == Verdict.Unknown && (issue.IsFixed || IsCutShort) && !IsOtherFailure;
}
