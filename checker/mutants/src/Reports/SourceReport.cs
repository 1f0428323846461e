using System.Text.Json.Nodes;
using Elastickv.Jepsen.Mutants.Planting;
using Elastickv.Jepsen.Mutants.Trials;

namespace Elastickv.Jepsen.Mutants.Reports;

/// <summary>Inserts this run's outcomes into Stryker's HTML report, which shows each mutant in its source.</summary>
internal static class SourceReport
{
    private const string Data = "app.report = ";

    /// <param name="page">The lines of Stryker's page.</param>
    /// <param name="report">Stryker's JSON report. Untested mutants are removed from it.</param>
    public static IEnumerable<string> Of(IEnumerable<string> page, JsonNode report, IReadOnlyDictionary<Mutant, Outcome> outcomes, IReadOnlyDictionary<string, Reason> reasons)
    {
        var byNumber = outcomes.ToDictionary(tried => tried.Key.Number, tried => tried.Value);
        var files = report["files"]!.AsObject();
        foreach (var (name, file) in files.ToList())
        {
            var mutants = file!["mutants"]!.AsArray();
            mutants.RemoveAll(mutant => !byNumber.ContainsKey(StrykerReport.NumberOf(mutant!)));
            if (mutants.Count == 0)
                files.Remove(name);
            foreach (var mutant in mutants.OfType<JsonObject>())
            {
                var outcome = byNumber[StrykerReport.NumberOf(mutant)];
                mutant["status"] = outcome.Fate.ToString();
                mutant["statusReason"] = $"{outcome.Id} {outcome.By ?? reasons.GetValueOrDefault(outcome.Id)?.ToString()}";
                mutant.Remove("coveredBy");
                mutant.Remove("killedBy");
            }
        }

        report.AsObject().Remove("testFiles");
        return page.Select(line => line.TrimStart().StartsWith(Data, StringComparison.Ordinal) ? $"{Data}{report.ToJsonString()};" : line);
    }
}
