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
    /// <summary>
    /// Compares the old and new builds' responses in the given protocols, treating the given bugs as fixed.
    /// </summary>
    public required Func<List<string>, List<KnownIssue>, CancellationToken, Task<TwinReport>> Compare { get; init; }

    /// <summary>
    /// The command-line arguments that select the project file. Empty if the user did not name the file; null without a
    /// project.
    /// </summary>
    public string[]? Project { get; init; }

    /// <summary>Whether the scenarios may run beside the comparison, and not only after it.</summary>
    public bool LeavesRoom { get; init; } = true;

    private KnownIssueChoice Known => session.Known;

    /// <summary>Describes the steps that verify a fix, with estimated durations.</summary>
    public static IEnumerable<string> ListSteps(KnownIssue issue, KnownIssueChoice known)
    {
        var (files, siblings) = (new ReproFiles(known), ListSiblings(issue, known));
        var others = siblings is [] ? "" : $", and try {JoinIds(siblings, ", ")}, with the same root";
        var time = siblings.Aggregate(files.Estimate(issue), (sum, one) => sum + files.Estimate(one));
        var first = issue is { HasShortestLives: true, ReproducedBy: not null } ? $"{ShortestLives.Name}, then " : "";
        yield return $"Run {first}{ReproFiles.Name(issue)} on the old and the new build{others} "
            + $"({ReproSession.Round(2 * time)}).";
        if (files.ListLives(issue).Any())
            yield return "Try its bad steps in the other phases and calls on the new build (up to 3 min).";
        foreach (var step in ListSteps(ProofPlan.Create([issue], known)))
            yield return step;
    }

    public async Task<Verdict> RunAsync(KnownIssue issue)
    {
        session.Introduce(issue);
        if (issue.CanBeReproduced)
            Announce("The proof will:", ListSteps(issue, Known));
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
        var plan = ProofPlan.Create(gone, Known);
        if (gone.Count > 1)
            Announce($"With {JoinIds(gone, ", ")} gone, it will now:", ListSteps(plan));
        return await CheckRestAsync(gone, plan);
    }

    private async Task<Verdict> CheckRestAsync(List<KnownIssue> gone, ProofPlan plan)
    {
        var (report, results) = await RunStepsAsync(gone, plan);
        var failure = results.Values.FirstOrDefault(one => one.Verdict == Verdict.Invalid);
        if (failure is null && report is { Verdict: Verdict.Unknown, HasUnconfirmed: false }
            && !stop.IsCancellationRequested)
        {
            session.Print("The comparison has no result. Load can explain that, so it runs again.");
            report = await Compare(plan.Protocols, gone, stop);
        }

        if (report?.FindBroken() is { } broken)
            return Reject(gone[0], new(Verdict.Invalid, broken.Cause));
        if (failure is not null || report is null)
            return Reject(gone[0], failure ?? new(Verdict.Unknown, "it was interrupted during the comparison"));
        if (ListOtherFixes(report, gone) is [_, ..] others)
            session.Print($"The new build also seems to fix {string.Join(", ", others)}. Prove each with repro.");
        var rest = report with { Differences = [] };
        var worst = results.Values.Prepend(new(rest.Verdict, rest.Describe())).MaxBy(one => one.Verdict)!;
        if (worst.Verdict != Verdict.Invalid && report.Verdict == Verdict.Invalid)
            return AskForReview(gone[0], report, worst);
        return worst.Verdict == Verdict.Valid ? Accept(gone, results) : Reject(gone[0], worst);
    }

    /// <summary>
    /// Compares the builds and runs the scenarios side by side, until something fails that no approval can allow. A
    /// step that has not ended has no result.
    /// </summary>
    private async Task<(TwinReport? Report, OrderedDictionary<string, ReproResult> Scenarios)> RunStepsAsync(
        List<KnownIssue> gone, ProofPlan plan)
    {
        using var failed = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using var work = new WorkGroup(failed.Token);
        var ended = new ConcurrentDictionary<string, ReproResult>(StringComparer.Ordinal);
        TwinReport? report = null;
        var comparison = work.Start(CompareAsync);
        foreach (var scenario in plan.Scenarios)
            _ = work.Start(() => RunScenarioAsync(scenario));
        await comparison;
        await using (session.StartHeartbeat(() => $"still running {ListOpen()}"))
            await work.TryWaitAsync();
        var open = new ReproResult(Verdict.Unknown, $"it was interrupted before the end of {ListOpen()}");
        var results = plan.Scenarios.Select(name => KeyValuePair.Create(name, ended.GetValueOrDefault(name, open)));
        return (report, new(results, StringComparer.Ordinal));

        string ListOpen() => string.Join(", ", plan.Scenarios.Where(name => !ended.ContainsKey(name)));

        async Task CompareAsync()
        {
            report = await Compare(plan.Protocols, gone, work.End);
            if (report.FindBroken() is not null)
                await failed.CancelAsync();
        }

        async Task RunScenarioAsync(string scenario)
        {
            await (LeavesRoom ? Task.CompletedTask : comparison);
            var result = ended[scenario] = await build.RunWithoutAsync(scenario, gone, work.End);
            if (result.Verdict == Verdict.Invalid)
                await failed.CancelAsync();
        }
    }

    private static IEnumerable<string> ListSteps(ProofPlan plan)
    {
        var subjects = plan.Protocols.Select(protocol =>
            protocol == RequestTable.Admin ? "admin calls, starts and keys" : $"{protocol} answers");
        yield return $"Compare the {string.Join(" and the ", subjects)} of both builds "
            + $"({ReproSession.Round(ProofPlan.ComparisonTime)} or more). The new one may be safer; "
            + "any other change needs a review.";
        if (plan.Scenarios is [])
            yield break;
        yield return $"Run {string.Join(", ", plan.Scenarios)} on the new build, without avoiding the bug "
            + $"({ReproSession.Round(plan.ScenarioTime)} in all; side by side with the rest if there is room)."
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

    private Verdict Accept(List<KnownIssue> gone, OrderedDictionary<string, ReproResult> scenarios)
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

        var isWhole = scenarios.ToLookup(one => one.Value.MissingFaults is []);
        var passed = string.Join(", ", isWhole[true].Select(one => one.Key).Prepend("the comparison with the old one"));
        var gaps = string.Join(", ", isWhole[false].Select(one =>
            $"{one.Key} (no {string.Join(" or ", one.Value.MissingFaults)} could be made)"));
        session.End($"FIXED: {gone[0].Id} is gone, and the new build passes {passed}"
            + (gaps is "" ? "" : $". Not tested in full: {gaps}"));
        return Verdict.Valid;
    }
}
