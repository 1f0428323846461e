using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Repro;

/// <summary>What came of provoking one bug on one build.</summary>
/// <param name="Verdict">Invalid if it showed, and valid if it had enough chances and did not.</param>
/// <param name="Reason">What that rests on, as a clause.</param>
internal sealed record ReproResult(Verdict Verdict, string Reason)
{
    /// <summary>The requests or steps that prove it, or that went wrong.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    public string Status => Verdict switch
    {
        Verdict.Invalid => "still there",
        Verdict.Valid => "gone",
        _ => "not provoked",
    };
}
