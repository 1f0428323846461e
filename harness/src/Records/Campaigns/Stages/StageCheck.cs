using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>One JUnit case of a stage. A campaign's verdict is no better than that of any check.</summary>
/// <param name="Verdict">Null if it was skipped.</param>
/// <param name="Message">Its result, as a clause.</param>
internal sealed record StageCheck(string Name, Verdict? Verdict, string Message)
{
    public IEnumerable<string> Details { get; init; } = [];
}
