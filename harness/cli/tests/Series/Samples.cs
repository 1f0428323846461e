using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Series;

namespace Elastickv.Jepsen.Cli.Tests.Series;

/// <summary>Runs of a plan whose bugs need a kill.</summary>
internal static class Samples
{
    public static RunSample Clean { get; } = new(Verdict.Valid, IsConclusive: true, [], ["the kill"]);

    public static RunSample Unreached { get; } = Clean with { Reached = [] };

    public static Symptom Stale { get; } = new("stale-read", "stale-read", Findings: 3, ["the kill"]);

    public static Symptom Crash { get; } = new("node-down: panic", "node-died", Findings: 1, ["the kill"]);

    public static Symptom Count(string kind, int findings) =>
        new(kind, kind, findings, ["the kill"]) { IsCount = true, IsAccepted = true };

    public static RunSample Showing(params Symptom[] symptoms) =>
        Clean with { Verdict = Verdict.Invalid, Symptoms = [.. symptoms] };
}
