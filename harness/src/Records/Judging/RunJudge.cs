using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.GoRuntime;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Disks.Leftovers;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Records.Reports.Html;
using Elastickv.Jepsen.Harness.Records.Situations;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Runs.Workers;

namespace Elastickv.Jepsen.Harness.Records.Judging;

/// <summary>
/// Runs the checkers on a stored run and writes <c>verdict.json</c>, <c>summary.txt</c>, <c>report.html</c>,
/// <c>canaries.jsonl</c>, <c>histories/</c> and diagrams. May be repeated on the same run.
/// </summary>
internal static class RunJudge
{
    /// <exception cref="OperationCanceledException">Cancelled; what was written before stays.</exception>
    public static RunVerdict Judge(StoredRun run, IWorkload workload, CancellationToken cancellationToken)
    {
        var record = Record(run, workload);
        AtomicFile.Write(run.Folder.Canaries, stream =>
        {
            using var canaries = new CanaryWriter(stream);
            canaries.Append(record.Canaries.AsSpan());
        });
        var parts = workload.Split(run.History).ToList();
        foreach (var (name, history) in parts)
            Write(run.Folder.HistoryOf(name), history);
        if (parts.Count == 0 && run.History.Count > 0)
            Write(run.Folder.HistoryOf(run.Plan.Settings.Workload), run.History);
        var verdict = RunFormats.Choose(run.Folder.Root)
            .Apply(() => Evaluate(run, workload, FormatControl.Apply(record), [.. parts], cancellationToken));
        AtomicFile.Write(run.Folder.Verdict, stream => VerdictFile.Write(verdict, stream));
        WriteReports(run with { Confirmations = Confirmations.Read(run.Folder.Confirmations) }, verdict);
        foreach (var result in verdict.Results)
        {
            if (result.Explanation?.Svg is { } picture)
                Write(run.Folder.Picture(result.Checker), picture);
        }

        return verdict;
    }

    /// <summary>Writes <c>summary.txt</c> and <c>report.html</c>. Call it again after a build comparison.</summary>
    public static void WriteReports(StoredRun run, RunVerdict verdict)
    {
        Write(run.Folder.Summary, Summary.Of(run, verdict));
        AtomicFile.Write(run.Folder.Report, stream => HtmlReport.Write(run, verdict, stream));
    }

    /// <summary>Returns the verdict without writing any file.</summary>
    public static RunVerdict Evaluate(StoredRun run, IWorkload workload, CancellationToken cancellationToken) =>
        RunFormats.Choose(run.Folder.Root).Apply(() => Evaluate(
            run,
            workload,
            FormatControl.Apply(Record(run, workload)),
            [.. workload.Split(run.History)],
            cancellationToken));

    private static RunVerdict Evaluate(
        StoredRun run,
        IWorkload workload,
        RunRecord record,
        List<KeyValuePair<string, History>> parts,
        CancellationToken cancellationToken)
    {
        var checkers = Checkers(run, workload).AddRange(GoReports.FindCheckers(record));
        if (LeftoverChecker.AppliesTo(record))
            checkers = checkers.Add(new LeftoverChecker());
        var first = FullStore.Apply(record, RunVerdict.Judge(record, checkers, cancellationToken));
        var again = new SecondCheck(record, CheckAgain)
        {
            RequestOf = DescribeRequests(workload),
            Workloads = parts.Count > 0 ? [.. parts] : [new(run.Plan.Settings.Workload, run.History)],
        };
        var (trusting, earned) = (Explain(run.KnownIssues), run.KnownIssues);
        var (verdict, known, scenario) = (trusting, run.Confirmations, run.Plan.Scenario?.Name);

        // Another entry may take what an unconfirmed one has left.
        while (known.ListUnearned(verdict, earned, scenario) is [_, ..] wanted)
        {
            known = wanted.Aggregate(known, (earlier, issue) => run.Confirm?.Invoke(issue) ?? earlier);
            if (known.ListUnearned(verdict, earned, scenario) is [_, ..] unearned)
                verdict = Explain(earned = earned.RemoveRange(unearned));
        }

        var withheld = run.KnownIssues.RemoveRange(earned);
        verdict = verdict with
        {
            Recoveries = RecoveryTimes.Measure(record, again.RequestOf),
            Situations = ReachedSituations.Of(run.Plan, run.Timeline),
            AcceptsKnown = run.AcceptsKnown ?? run.Subject.AcceptsKnown,
            Causes = [.. verdict.Causes.Select(cause => StaleReadProof.AddTo(cause, run.History))],
        };
        return UnfixedCauses.LabelRegressions(
            UnfixedCauses.LabelResembling(verdict, withheld, trusting),
            run.FixedIssues,
            () => Explain(run.ListedIssues.RemoveAll(issue => withheld.Any(one => one.Id == issue.Id))));

        RunVerdict Explain(ImmutableArray<KnownIssue> issues)
        {
            var explained = again.Apply(first, KnownCauses.Explain(issues, run.Plan, run.Timeline));
            var causes = LeakChecker.AddStacks(record, GoReports.AddStacks(record, explained.Causes));
            causes = KnownCauses.Name(PointCauses.AddPoints(run.Timeline, causes), issues, run.Timeline);
            return KnownCauses.ApplyLegacyAcceptance(explained with { Causes = causes }, issues, record);
        }

        // A full store puts a result of its own before those of the checkers.
        CheckResult CheckAgain(int place, RunRecord corrected)
        {
            var checker = checkers[place - (first.Results.Length - checkers.Length)];
            return FullStore.Apply(record, RunVerdict.Judge(corrected, [checker], cancellationToken)).Results[^1];
        }
    }

    private static void Write(string path, History history)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        AtomicFile.Write(path, stream =>
        {
            using var operations = new HistoryWriter(stream);
            operations.Append([.. history]);
        });
    }

    private static void Write(string path, string content) => AtomicFile.Write(path, stream =>
    {
        using var text = new StreamWriter(stream);
        text.Write(content);
    });

    private static ImmutableArray<IChecker> Checkers(StoredRun run, IWorkload workload) =>
    [
        .. workload.Checkers,
        new LivenessChecker(LivenessProbe.Limit),
        new ProgressChecker(),
        new CompactionChecker(run.Plan.Settings.Tuning.EntriesPerSnapshot, run.Plan.Settings.Tuning.RetainedEntries),
        new PersistentErrorChecker(invocation => DescribeRequests(workload)(invocation).Commands[0]),
        new AvailabilityChecker(DescribeRequests(workload)),
        .. DiskAudit.Checkers,
        .. KeyOperationChecker.AppliesTo(run.Timeline) ? [new KeyOperationChecker()] : ImmutableArray<IChecker>.Empty,
        .. CostCheckers.Find(run, DescribeRequests(workload)),
        new RefusalChecker(),
        new AdminChecker(),
        .. run.Plan.Scenario?.Expects(ProbeChecker.Title) == true || ProbeChecker.AppliesTo(run.Timeline)
            ? [new ProbeChecker { ChecksTamperedStarts = run.Plan.Scenario is not null }]
            : ImmutableArray<IChecker>.Empty,
        .. run.Plan.Settings.GroupCount > 1 ? [new ShardChecker()] : ImmutableArray<IChecker>.Empty,
        .. run.Plan.Scenario?.Expects(ErrorCodeChecker.Title) == true ? [new ErrorCodeChecker()] : ImmutableArray<IChecker>.Empty,
        new CoverageChecker(),
        .. run.Plan.Settings.NodeSettings is [_, ..] rows ? [new SettingChecker(rows)] : ImmutableArray<IChecker>.Empty,
        .. run.Plan.Scenario is { RequiresOverlaps: true } ? [new OverlapChecker(run.Plan)] : ImmutableArray<IChecker>.Empty,
        .. run.Plan.Steps.OfType<ActionStep>().Any() ? [new ActionChecker(run.Plan)] : ImmutableArray<IChecker>.Empty,
        new RolloutChecker([.. run.Plan.Steps.OfType<RolloutStep>().Select(step => step.Action)])
        {
            // A scenario that takes the step is about it.
            MayBeRefused =
                run.Plan is { Policy.RequiresEveryStep: false, Settings.GroupCount: > 1 }
                    ? [RolloutAction.EnableRaftEnvelope]
                    : [],
        },
    ];

    private static Func<Operation, ClientRequest> DescribeRequests(IWorkload workload) => invocation =>
    {
        try
        {
            var kind = workload.KindOf(new Invocation(invocation.Function, invocation.Key, invocation.Value));
            return new ClientRequest(kind.Commands, kind.Writes, kind.NeedsLeader)
            {
                IsLarge = kind.IsLarge,
                Workload = kind.Workload,
                ImpliedKeys = kind.ImpliedKeys,
            };
        }
        catch (ArgumentException)
        {
            // A stored history may have operations that today's workloads no longer make.
            return ClientRequest.Of(invocation);
        }
    };

    private static RunRecord Record(StoredRun run, IWorkload workload) => new()
    {
        History = run.History,
        Timeline = run.Timeline,
        Nodes = NodeIds.All(run.Plan.Settings.Nodes),
        Disks = run.Disks,
        Exports = StoredDisks.ListExports(run),
        SealedExports = [.. run.Plan.Steps.OfType<ProgramStep>().Where(step => step.Sealed).Select(step => step.Id)],
        Outputs = StoredDisks.ListOutputs(run),
        ServiceToken = run.ServiceToken,
        Canaries = workload.Canaries(run.History),
        PhasesReached = Phase.ListReached(run.Timeline),
        Kek = run.Kek,
        NextKek = run.NextKek,
        ServiceKeys = run.ServiceKeys,
        KeysAreInScope = run.Plan.Settings.KeysInScope,
        RequestOf = DescribeRequests(workload),
        Load = MachineLoads.Measure(ResourceFile.Read(run.Folder.Root)),
        LawfulErrors =
        [
            .. KnownCauses.Expected(run.KnownIssues, run.Timeline).SelectMany(issue => issue.Explanations)
                .OfType<LawfulErrorExplanation>().Select(lawful => lawful.Row),
            .. run.Plan.Settings.NodeSettings.SelectMany(row => row.Allows)
                .Select(allowed => (allowed.Value, SettingRow.Compile(allowed.Key))),
        ],
    };
}
