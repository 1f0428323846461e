using System.Collections.Immutable;
using System.Diagnostics;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>Measures how much the shipped known issues add to the time to check a stored run.</summary>
internal static class SecondCheckBench
{
    private const int Rounds = 4;

    public static void Run(string folder, TextWriter output, CancellationToken cancellationToken)
    {
        output.WriteLine($"{MachineLoad.Now()}; timings are reliable only on an idle machine");
        var (plain, explained, showed) = (double.MaxValue, double.MaxValue, "");
        for (var round = 1; round <= Rounds; round++)
        {
            plain = Math.Min(plain, Measure([]));
            explained = Math.Min(explained, Measure(KnownIssueFile.ReadShipped()));
            output.WriteLine(FormattableString.Invariant(
                $"  best of {round}: {plain:0.00} s without known issues, {explained:0.00} s with them"));
        }

        output.WriteLine(FormattableString.Invariant(
            $"the second check adds {(explained / plain) - 1:0.00} of the first (target: 0.50); issues that showed: {showed}"));

        double Measure(ImmutableArray<KnownIssue> issues)
        {
            var start = Stopwatch.GetTimestamp();
            var run = StoredRun.Load(folder, FaultCatalogue.All) with { KnownIssues = issues };
            if (run.IsPruned)
                throw new StoreException($"the disks of {folder} were removed: name a run that still has them.");
            using var workload = WorkloadCatalogue.Create(run.Plan, TimeProvider.System);
            var verdict = RunJudge.Judge(run, workload, cancellationToken);
            showed = string.Join(
                ", ", verdict.Issues.Where(issue => issue.Showed).Select(issue => issue.Id).DefaultIfEmpty("none"));
            return Stopwatch.GetElapsedTime(start).TotalSeconds;
        }
    }
}
