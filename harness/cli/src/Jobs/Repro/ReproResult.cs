using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>The result of trying to reproduce one bug on one build.</summary>
/// <param name="Verdict">Invalid if the bug occurred; valid if enough attempts passed.</param>
/// <param name="Reason">The justification, as a clause.</param>
internal sealed record ReproResult(Verdict Verdict, string Reason)
{
    /// <summary>The requests or steps that demonstrate the bug or explain the failed attempt.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>The row and its wrong reply, without the names that vary from round to round; null for none.</summary>
    public string? WrongReply { get; init; }

    /// <summary>The life that has failed, if one has.</summary>
    public FailedLife? Life { get; init; }

    public bool ShowsBug => Verdict == Verdict.Invalid;

    public string Status => Verdict switch
    {
        Verdict.Invalid => "still there",
        Verdict.Valid => "gone",
        _ => "not provoked",
    };

    /// <summary>
    /// Checks whether the result only counts as not tested. A fix that a list records reaches every build and machine,
    /// and its reproduction cannot run on all of them.
    /// </summary>
    public bool IsUntested(KnownIssue issue) => Verdict == Verdict.Unknown && issue.IsFixed;
}
