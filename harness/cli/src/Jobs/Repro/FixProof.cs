using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Verifies that a new build fixes a bug of the old one, and tests for other changes in behavior.</summary>
internal sealed class FixProof(ReproSession session, IReproducer build, IReproducer old, CancellationToken stop)
{
    /// <summary>The part of their time that scenarios add to a comparison. The rest fills idle time.</summary>
    private const double BesideShare = 0.25;

    /// <summary>
    /// Compares the old and new builds' responses in the given protocols, treating the given bugs as fixed.
    /// </summary>
    public required Func<List<string>, List<KnownIssue>, WorkProgress.Part, CancellationToken, Task<TwinReport>> Compare
    {
        get;
        init;
    }

    /// <summary>Whether the scenarios may run beside the comparison.</summary>
    public bool RunsBeside { get; init; }

    public WorkProgress Progress { get; } = new();

    /// <summary>
    /// The command-line arguments that select the project file. Empty if the user did not name the file; null without a
    /// project.
    /// </summary>
    public string[]? Project { get; init; }

    private KnownIssueChoice Known => session.Known;

    /// <summary>Returns the usual time of a proof whose scenarios run beside its comparison.</summary>
    public static TimeSpan Estimate(KnownIssue issue, KnownIssueChoice known)
    {
        var plan = ProofPlan.Create([issue], known);
        return EstimateReproductions(issue, known) + plan.ExpectedComparisonTime + (plan.ScenarioTime * BesideShare);
    }

    /// <summary>Describes the steps that verify a fix, with estimated durations.</summary>
    public static IEnumerable<string> ListSteps(KnownIssue issue, KnownIssueChoice known)
    {
        var (files, siblings) = (new ReproFiles(known), ListSiblings(issue, known));
        var others = siblings is [] ? "" : $", and try {JoinIds(siblings, ", ")}, with the same root";
        var first = issue is { HasShortestLives: true, ReproducedBy: not null } ? $"{ShortestLives.Name}, then " : "";
        yield return $"Run {first}{ReproFiles.Name(issue)} on the old and the new build{others} "
            + $"({ReproSession.Round(EstimateReproductions(issue, known))}).";
        if (files.ListLives(issue).Any())
            yield return "Try its bad steps in the other phases and calls on the new build (up to 3 min).";
        foreach (var step in ListSteps(ProofPlan.Create([issue], known)))
            yield return step;
    }

    public async Task<Verdict> RunAsync(KnownIssue issue)
    {
        session.Introduce(issue);
        if (issue.CanBeReproduced)
            Announce($"In {ReproSession.Round(Estimate(issue, Known))}, the proof will:", ListSteps(issue, Known));
        var usual = ProofPlan.Create([issue], Known);
        var reproductions = Progress.Add(EstimateReproductions(issue, Known));
        var parts = (Progress.Add(usual.ExpectedComparisonTime), Progress.Add(usual.ScenarioTime * BesideShare));
        var after = await build.ProvokeAsync(issue, stop);
        if (after.IsNewViolation)
            after = after with { Reason = $"something else broke: {after.Reason}" };
        if (after.Verdict != Verdict.Valid)
            return session.Conclude(issue, after);
        var before = await old.ProvokeAsync(issue, stop);
        session.Print([.. ReproSession.Indent(before), $"Old build: {before.Reason}.", $"New build: {after.Reason}."]);
        if (!before.ShowsBug)
        {
            session.End($"UNKNOWN: the old build did not show {issue.Id} either. Check --against, or raise --repeat");
            return Verdict.Unknown;
        }

        List<KnownIssue> gone = [issue];
        foreach (var sibling in ListSiblings(issue, Known))
        {
            var result = await session.TryAmongOthersAsync(sibling, "Same root: ", old);
            if (result.IsNewViolation)
                return Reject(issue, result);
            if (result.Verdict == Verdict.Valid)
                gone.Add(sibling);
        }

        stop.ThrowIfCancellationRequested();
        reproductions.End();
        var plan = ProofPlan.Create(gone, Known);
        if (gone.Count > 1)
            Announce($"With {JoinIds(gone, ", ")} gone, it will now:", ListSteps(plan));
        return await CheckRestAsync(gone, plan, parts);
    }

    /// <summary>Compares the builds and runs the scenarios, until something fails that no approval can allow.</summary>
    private async Task<Verdict> CheckRestAsync(
        List<KnownIssue> gone, ProofPlan plan, (WorkProgress.Part Comparison, WorkProgress.Part Scenarios) parts)
    {
        using var failed = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using var work = new WorkGroup(failed.Token);
        TwinReport? report = null;
        var ended = new ConcurrentDictionary<string, ReproResult>(StringComparer.Ordinal);
        parts.Scenarios.Measure = () => WorkShare.Of(ended.Count, plan.Scenarios.Count, "scenarios");
        var comparing = work.Start(CompareAsync);
        foreach (var scenario in plan.Scenarios)
            _ = work.Start(() => RunScenarioAsync(scenario));
        await work.TryWaitAsync();

        if (report?.FindBroken() is { } broken)
            return Reject(gone[0], new(Verdict.Invalid, broken.Cause));
        var results = plan.Scenarios.ConvertAll(name =>
            (Name: name, Result: ended.GetValueOrDefault(name) ?? new(Verdict.Unknown, $"{name} was not finished")));
        var rest = report is null ? null : report with { Differences = [] };
        var worst = results.Select(one => one.Result)
            .Prepend(new(rest?.Verdict ?? Verdict.Unknown, rest?.Describe() ?? "the comparison was not finished"))
            .MaxBy(one => one.Verdict)!;
        if (report is not null && ListOtherFixes(report, gone) is [_, ..] others)
            session.Print($"The new build also seems to fix {string.Join(", ", others)}. Prove each with repro.");
        if (worst.Verdict != Verdict.Invalid && report?.Verdict == Verdict.Invalid)
            return AskForReview(gone[0], report, worst);
        return worst.Verdict == Verdict.Valid ? Accept(gone, results) : Reject(gone[0], worst);

        async Task CompareAsync()
        {
            report = await Compare(plan.Protocols, gone, parts.Comparison, work.End);
            if (report is { Verdict: Verdict.Unknown, HasUnconfirmed: false } && !work.End.IsCancellationRequested)
            {
                session.Print("The comparison has no result. Load can explain that, so it runs again.");
                report = await Compare(plan.Protocols, gone, parts.Comparison, work.End);
            }

            parts.Comparison.End();
            if (report.FindBroken() is not null)
                await failed.CancelAsync();
        }

        async Task RunScenarioAsync(string scenario)
        {
            if (!RunsBeside)
                await comparing;
            work.End.ThrowIfCancellationRequested();
            if ((ended[scenario] = await build.RunWithoutAsync(scenario, gone, work.End)).Verdict == Verdict.Invalid)
                await failed.CancelAsync();
        }
    }

    private static TimeSpan EstimateReproductions(KnownIssue issue, KnownIssueChoice known)
    {
        var files = new ReproFiles(known);
        return 2 * ListSiblings(issue, known).Aggregate(files.Estimate(issue), (sum, one) => sum + files.Estimate(one));
    }

    private static IEnumerable<string> ListSteps(ProofPlan plan)
    {
        var subjects = plan.Protocols.Select(protocol =>
            protocol == RequestTable.Admin ? "admin calls, starts and keys" : $"{protocol} answers");
        yield return $"Compare the {string.Join(" and the ", subjects)} of both builds "
            + $"({ReproSession.Round(plan.ExpectedComparisonTime)}). The new one may be safer; "
            + "any other change needs a review.";
        if (plan.Scenarios is [])
            yield break;
        yield return $"Run {string.Join(", ", plan.Scenarios)} on the new build, without avoiding the bug "
            + $"({ReproSession.Round(plan.ScenarioTime)})."
            + (plan.LeftOut > 0 ? $" The gate runs {plan.LeftOut} more that its workaround altered." : "");
    }

    private static List<KnownIssue> ListSiblings(KnownIssue issue, KnownIssueChoice known) =>
        [.. known.Issues.Where(one => one.Root is not null && one.Root == issue.Root && one.Id != issue.Id)];

    private static string JoinIds(List<KnownIssue> issues, string separator) =>
        string.Join(separator, issues.Select(issue => issue.Id));

    private List<string> ListOtherFixes(TwinReport report, List<KnownIssue> gone) =>
    [
        .. report.Differences.Select(one => one.Fixes).OfType<string>()
            .Except(gone.Select(issue => issue.Id).Concat(Known.Dropped), StringComparer.Ordinal),
    ];

    /// <param name="rest">The worst result of the other steps.</param>
    private Verdict AskForReview(KnownIssue issue, TwinReport report, ReproResult rest)
    {
        var changes = report.ListBugs().Select(same => same[0]).Where(report.Fails).ToList();
        session.Print([.. ReproSession.Indent(rest), "", .. changes.Select(one => $"REVIEW {one.Title}")]);
        session.Print($"If intended: {report.FormatApproveCommand()}");
        var count = TwinHeadline.CountReviews(changes.Count);
        var objection = changes.Find(one => !one.IsForReview)?.Wrong;
        session.End((objection, rest.Verdict) switch
        {
            (not null, _) => $"NOT PROVEN: the reproduction of {issue.Id} passes, but a reply is wrong: {objection}",
            (_, Verdict.Valid) => $"NOT PROVEN: {issue.Id} is gone, and only approvals are missing: {count}",
            _ => $"NOT PROVEN: the reproduction of {issue.Id} passes, but {count}, and {rest.Reason}",
        });
        return Verdict.Invalid;
    }

    private void Announce(string heading, IEnumerable<string> steps) => session.Print(
    [
        heading,
        .. steps.SelectMany(step =>
            TextLayout.Break(step, TextLayout.Columns - 2).Select((line, at) => (at == 0 ? "- " : "  ") + line)),
        "",
    ]);

    private Verdict Reject(KnownIssue issue, ReproResult failed)
    {
        session.Print([.. ReproSession.Indent(failed), ""]);
        var broke = failed.Verdict == Verdict.Invalid ? "something else broke: " : "";
        session.End($"NOT PROVEN: the reproduction of {issue.Id} passes, but {broke}{failed.Reason}");
        return failed.Verdict;
    }

    private Verdict Accept(List<KnownIssue> gone, List<(string Name, ReproResult Result)> scenarios)
    {
        var ids = JoinIds(gone, ",");
        var record = ShellWords.Join([Executable.Name, "known-issue", "--fixed", ids, .. Project ?? []]);
        session.Print("");
        if (Known.Issues.Any(open => gone.Exists(one => one.Id == open.Id)))
        {
            session.Print(Project is null
                ? $"Next: run init and then {record}, or add --drop-known {ShellWords.Quote(ids)} to your jobs."
                : $"Next, record it in {ProjectFile.Name}: {record}");
        }

        var isWhole = scenarios.ToLookup(one => one.Result.MissingFaults is []);
        var passed =
            string.Join(", ", isWhole[true].Select(one => one.Name).Prepend("the comparison with the old one"));
        var gaps = string.Join(", ", isWhole[false].Select(one =>
            $"{one.Name} (no {string.Join(" or ", one.Result.MissingFaults)} could be made)"));
        session.End($"FIXED: {gone[0].Id} is gone, and the new build passes {passed}"
            + (gaps is "" ? "" : $". Not tested in full: {gaps}"));
        return Verdict.Valid;
    }
}
