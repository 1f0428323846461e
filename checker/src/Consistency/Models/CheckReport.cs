using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>What a check of a history answers.</summary>
/// <param name="Result">The verdict, with its findings.</param>
/// <param name="Explanation">The shortest explanation that was found, where the history is wrong.</param>
public sealed record CheckReport(CheckResult Result, Explanation? Explanation = null)
{
    /// <summary>The consistency model that was checked, where the history implied another than the usual one.</summary>
    public string? Consistency { get; init; }
}
