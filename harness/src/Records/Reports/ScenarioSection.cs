using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats a scenario's expectations and their results. Empty for a random plan.</summary>
internal static class ScenarioSection
{
    public static IEnumerable<string> Lines(StoredRun run, RunVerdict verdict)
    {
        if (run.Plan.Scenario is not { } scenario)
            yield break;
        yield return scenario.Ids.IsEmpty ? scenario.Name : $"{scenario.Name} ({string.Join(", ", scenario.Ids)})";
        foreach (var outcome in ExpectationOutcome.Of(scenario, verdict))
        {
            var reasons = outcome.Reasons.IsEmpty ? "" : $" ({outcome.Why})";
            yield return $"{outcome.Label,-13} {outcome.Expectation.Text}{reasons}";
        }
    }
}
