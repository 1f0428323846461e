using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Mutants.Planting;
using Elastickv.Jepsen.Mutants.Reports;
using Elastickv.Jepsen.Mutants.Trials;
using Elastickv.Jepsen.Mutants.Workers;

namespace Elastickv.Jepsen.Mutants;

/// <summary>Runs the tests against the generated mutants and writes the scores and reports.</summary>
internal sealed class MutationRun(Settings settings, TextWriter output)
{
    /// <returns>Whether every score meets its threshold.</returns>
    /// <exception cref="InvalidDataException">An input is invalid.</exception>
    public bool Run(CancellationToken stop)
    {
        var report = JsonNode.Parse(File.ReadAllBytes(Path.Combine(settings.Planted, "reports", "mutation-report.json")))!;
        var all = StrykerReport.Mutants(report);
        var parts = Part.Draw(all, settings.Areas, settings.Sample, settings.Seed);
        var reasons = Reason.Read(settings.Reasons);
        var drawn = all.Intersect(parts.SelectMany(part => part.Drawn)).ToList();
        Directory.CreateDirectory(settings.Output);
        var kept = new Outcomes(Path.Combine(settings.Output, "outcomes.jsonl"));

        Try(drawn.FindAll(mutant => !(settings.SurvivorsOnly && kept.Of(mutant.Id) is { IsNoticed: true })), all, kept, stop);

        var outcomes = drawn.ToDictionary(mutant => mutant, mutant => kept.Of(mutant.Id)!);
        var summary = new Summary(parts, outcomes, reasons);
        File.WriteAllLines(Path.Combine(settings.Output, "scores.md"), summary.Scores());
        File.WriteAllLines(Path.Combine(settings.Output, "survivors.txt"), summary.Survivors(explainedToo: true));
        var page = File.ReadLines(Path.Combine(settings.Planted, "reports", "mutation-report.html"));
        File.WriteAllLines(Path.Combine(settings.Output, "report.html"), SourceReport.Of(page, report, outcomes, reasons));
        output.WriteLine(string.Join('\n', [.. summary.Survivors(explainedToo: false), .. summary.Contradictions(), "", .. summary.Scores()]));
        output.WriteLine($"\n{(settings.SurvivorsOnly ? "Mutants that earlier runs killed were skipped. " : "")}Report: {Path.Combine(settings.Output, "report.html")}");
        return summary.MeetsAllThresholds;
    }

    private void Try(List<Mutant> mutants, List<Mutant> all, Outcomes kept, CancellationToken stop)
    {
        var rewired = Rewired();
        var workers = Enumerable.Range(0, settings.Workers).Select(_ => new WorkerProcess(settings.Tests, rewired, stop)).ToList();
        try
        {
            var crew = new Crew(workers, output);
            var trial = new Trial(new TestOrder(Covered(crew, rewired), all), settings.Patience);
            crew.Do("mutants", mutants, (worker, mutant) =>
            {
                var (last, now) = (kept.Of(mutant.Id), trial.Run(worker, mutant, kept.Of(mutant.Id)?.By));

                // The selected tests may not cover a mutant that earlier tests did, so keep its earlier outcome.
                kept.Add(settings.SurvivorsOnly && now.Fate == Fate.NoCoverage ? last ?? now : now);
            });
        }
        finally
        {
            workers.ForEach(worker => worker.Dispose());
        }
    }

    private string Rewired()
    {
        var mutated = Directory.GetFiles(settings.Planted, "*.dll").Single();
        var rewired = Path.Combine(settings.Planted, "rewired", Path.GetFileName(mutated));
        if (File.Exists(rewired))
            return rewired;
        Directory.CreateDirectory(Path.GetDirectoryName(rewired)!);
        Rewiring.Write(mutated, Path.GetDirectoryName(settings.Tests[0])!, rewired + ".new");
        File.Move(rewired + ".new", rewired);
        return rewired;
    }

    /// <summary>
    /// Measures test coverage, or loads the cached result for the same mutants, tests, filter and time budget.
    /// </summary>
    private Coverage Covered(Crew crew, string rewired)
    {
        var file = Path.Combine(settings.Output, "coverage.jsonl");
        var digest = SHA256.HashData([.. settings.Tests.Prepend(rewired).SelectMany(File.ReadAllBytes)]);
        var stamp = JsonSerializer.Serialize($"{Convert.ToHexString(digest)} {settings.Filter} {settings.Patience}");
        if (File.Exists(file) && File.ReadAllLines(file) is [var known, var of] && of == stamp)
            return JsonSerializer.Deserialize<Coverage>(known)!;
        var coverage = Coverage.Measure(crew, settings.Filter, settings.Patience);
        File.WriteAllLines(file, [JsonSerializer.Serialize(coverage), stamp]);
        return coverage;
    }
}
