using Elastickv.Jepsen.Checker.Verdicts;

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

    /// <summary>Whether the run failed with an unknown violation instead of the targeted bug.</summary>
    public bool IsNewViolation { get; init; }

    /// <summary>The faults that a scenario without a violation could not make, so that it has not passed.</summary>
    public IReadOnlyList<string> MissingFaults { get; init; } = [];

    public bool ShowsBug => Verdict == Verdict.Invalid && !IsNewViolation;

    public string Status => Verdict switch
    {
        _ when IsNewViolation => "not proven",
        Verdict.Invalid => "still there",
        Verdict.Valid => "gone",
        _ => "not provoked",
    };
}
