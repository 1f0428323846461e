using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Counts operation outcomes by function and node, such as <c>write.ok</c> and <c>n1.fail</c>. The verdict is unknown
/// if no or very few reads or writes succeeded. Workloads check their individual operation types themselves.
/// </summary>
internal sealed class StatsChecker : IChecker
{
    /// <summary>
    /// The thresholds for too few successes: fewer than 20 in total, and fewer than one in 20 attempts.
    /// </summary>
    private const int Enough = 20, AttemptsPerSuccess = 20;

    public string Name => "stats";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var counts = ImmutableSortedDictionary.CreateBuilder<string, long>(StringComparer.Ordinal);
        counts["operations"] = 0;
        long reads = 0, writes = 0, readAttempts = 0, writeAttempts = 0;
        foreach (var operation in run.History)
        {
            if (operation.Type == OperationType.Invoke)
            {
                counts["operations"]++;
                continue;
            }

            Count(counts, operation);
            var read = ReadingCalls.Shows(operation.Function, operation.Value) ? 1 : 0;
            var write = ReadingCalls.OnlyReads(operation.Function, operation.Value) ? 0 : 1;
            (readAttempts, writeAttempts) = (readAttempts + read, writeAttempts + write);
            if (operation.Type == OperationType.Ok)
                (reads, writes) = (reads + read, writes + write);
        }

        var findings = Missing("read", CoverageKinds.NoReads, CoverageKinds.FewReads, reads, readAttempts)
            .Concat(Missing("write", CoverageKinds.NoWrites, CoverageKinds.FewWrites, writes, writeAttempts))
            .ToImmutableArray();
        return new CheckResult(Name, findings.IsEmpty ? Verdict.Valid : Verdict.Unknown, findings, counts.ToImmutable())
        {
            NotTested =
            [
                .. run.Timeline.Select(happened => happened.Data).OfType<RequestDropped>()
                    .Select(drop => new Untested(UntestedReason.Avoided, drop.Command, "it crashed a node twice and was dropped")),
            ],
        };
    }

    private static void Count(ImmutableSortedDictionary<string, long>.Builder counts, Operation operation)
    {
        var outcome = OutcomeName(operation.Type);
        Increment(counts, $"{operation.Function}.{outcome}");
        if (operation.Node is not null)
            Increment(counts, $"{operation.Node}.{outcome}");
    }

    private static string OutcomeName(OperationType type) => type switch
    {
        OperationType.Ok => "ok",
        OperationType.Fail => "fail",
        _ => "info",
    };

    private static void Increment(ImmutableSortedDictionary<string, long>.Builder counts, string name) =>
        counts[name] = counts.GetValueOrDefault(name) + 1;

    private static IEnumerable<Finding> Missing(
        string what, FindingKind none, FindingKind few, long count, long attempts)
    {
        if (count == 0)
            yield return new Finding(none, $"No {what} succeeded in the whole run.");
        else if (count < Enough && count * AttemptsPerSuccess < attempts)
            yield return new Finding(few, $"Only {count} of {attempts} {what}s succeeded.") { IsDoubt = true };
    }
}
