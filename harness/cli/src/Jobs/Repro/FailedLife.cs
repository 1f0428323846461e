using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>A life up to the step that broke it, with the outcome of each step.</summary>
/// <param name="Violation">Null if the last outcome only differs from what a request file expects.</param>
internal sealed record FailedLife(IReadOnlyList<(Life Life, LifeOutcome Outcome)> Steps, string? Violation)
{
    public Life Life => Steps[^1].Life;

    public LifeOutcome Outcome => Steps[^1].Outcome;

    /// <summary>The request file of which the life is a part; null if the suite has made the life.</summary>
    public string? File { get; init; }

    /// <summary>Ends the life at the first step that has its last step's worst violation.</summary>
    public static FailedLife AtFirstViolation(List<(Life Life, LifeOutcome Outcome)> steps)
    {
        var worst = steps[^1].Outcome[LifeOutcome.Violations].MinBy(LifeViolations.Rank)!;
        var first = steps.FindIndex(step => step.Outcome[LifeOutcome.Violations].Contains(worst));
        return new(steps[..(first + 1)], worst);
    }

    /// <summary>Describes the violation. An exit after damage is one only for the bug that lists it.</summary>
    public string Describe() => Outcome[LifeOutcome.Violations].Contains(Violation!)
        ? Outcome.Describe(Violation!)
        : $"the node exits or refuses to start: {Outcome.Exit}";

    public ReproResult ToResult(Verdict verdict, string lead = "") => new(verdict, lead + Describe())
    {
        Life = this,
        Details =
        [
            .. Life.Describe().Select(step => $"> {step}"),
            "  expected: no violation",
            $"  actual:   {Describe()} ({LifeViolations.Split(Violation!).Kind})",
            .. ListEvidence(),
        ],
    };

    /// <summary>Lists the failed requests and the log lines that bear on the failure, indented.</summary>
    public IEnumerable<string> ListEvidence()
    {
        // A node that runs logs nothing about what its disk exposes.
        var isOnDisk = !Outcome.HasExit && Violation is not null
            && LifeViolations.HarmOf(Violation) == Harm.ExposesData;
        var lines = Outcome.Evidence.Lines.RemoveAll(line => isOnDisk && LifeEvidence.IsOfLog(line));
        return ItemText.ShortenEvidence(lines).Select(line => $"  {line}");
    }

    public ReproResult ToOtherFailure() =>
        ToResult(Verdict.Unknown, "its life has another violation: ") with { IsOtherFailure = true };

    /// <summary>Describes the failure as a comparison does, so that the same reports can show it.</summary>
    public TwinDifference ToDifference(string evidenceFolder) => new(
        $"lives: {(Violation is null ? "a step has another outcome than its file expects" : Describe())}",
        [.. Life.Describe()],
        LifeOutcome.Violations,
        "",
        $"{Outcome}")
    {
        IsOfLife = true,
        Life = Violation is null ? null : $"{Life}",
        Violation = Violation,
        Expected = Violation is null ? "the outcome that the file gives" : LifeViolations.DescribeExpected(Violation),
        Actual = Violation is null ? null : Describe(),
        Evidence = Outcome.Evidence.Lines,
        EvidenceFolder = evidenceFolder,
        Frames = [.. Life.ListPrefixes().Select(Draw)],
        Reproduction = File is null ? FormatFile() : null,
        ReproductionFile = File,
    };

    /// <summary>Draws a step. The <c>START</c> of an admin table has no outcome.</summary>
    private LifeFrame Draw(Life life) => new(
        $"{life.Step.Meaning} {life.From}".TrimEnd(),
        Base: null,
        (Steps.FirstOrDefault(step => step.Life.Depth == life.Depth).Outcome ?? new()).ToSide());

    private string FormatFile()
    {
        var kind = LifeViolations.Split(Violation!).Kind;
        var expected = Outcome[LifeOutcome.Violations].Contains(Violation!)
            ? new JsonObject { [LifeOutcome.Violations] = new JsonObject { [kind] = null } }
            : new JsonObject { [LifeOutcome.Status] = LifeOutcome.Runs };
        var rows = Life.ListPrefixes().Select(life => $"{(life.Depth == 0 ? "START" : "STEP")} {life.LastStep}");
        return $"protocol admin\n{string.Join('\n', rows)}\n  => {expected.ToJsonString()}\n";
    }
}
