using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <param name="Explanation">The shortest explanation found, if the history is invalid.</param>
public sealed record CheckReport(CheckResult Result, Explanation? Explanation = null)
{
    /// <summary>The consistency model that was checked, if the history implied a non-default one.</summary>
    public string? Consistency { get; init; }
}
