using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Runs a checker on one workload's operations, and reports the workload as untested if it was skipped or lacks
/// required coverage.
/// </summary>
/// <param name="checker">One of its checkers. The first one also reports missing witnesses.</param>
/// <param name="isRequested">Whether the workload was asked for by name or by a scenario.</param>
internal sealed class PartChecker(MixPart part, IChecker checker, bool isRequested) : IChecker
{
    public string Name => checker.Name;

    private string Workload => part.Kind.Name;

    private CheckResult Skipped => new(Name, Verdict.Valid, [], ImmutableSortedDictionary<string, long>.Empty.Add("skipped", 1));

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var events = run.Timeline.Select(happened => happened.Data).ToList();
        var setUp = events.OfType<ClientsSetUp>().LastOrDefault();
        var setup = setUp?.Workloads.GetValueOrDefault(Workload) ?? FindEarlySetup(events);
        var reason = setup.Reason ?? "";
        return setup.Status switch
        {
            SetupStatus.Avoided => List(Skipped, UntestedReason.Avoided, Workload, reason),
            SetupStatus.Unsupported when !isRequested => List(Skipped, UntestedReason.Unsupported, Workload, reason),
            SetupStatus.Unsupported => MarkInconclusive(Skipped, "unsupported", UntestedReason.Unsupported, $"it is unsupported: {reason}"),
            SetupStatus.Failed => MarkInconclusive(Skipped, CoverageKinds.SetupFailed, UntestedReason.NotReached, $"its setup failed: {reason}"),
            _ =>
                CheckReady(
                    run,
                    setup,
                    [.. events.OfType<RequestDropped>().Select(drop => drop.Command)],
                    setUp is null,
                    cancellationToken),
        };
    }

    /// <summary>
    /// Derives the setup result of a run recorded by an early version, which did not distinguish unsupported from
    /// failed.
    /// </summary>
    private SetupResult FindEarlySetup(List<EventData?> events) =>
        events.OfType<WorkloadSkipped>().FirstOrDefault(skipped => skipped.Workload == Workload) is { } found
            ? new SetupResult(isRequested ? SetupStatus.Failed : SetupStatus.Unsupported, found.Reason)
            : SetupResult.Ready;

    private CheckResult CheckReady(
        RunRecord run, SetupResult setup, ImmutableArray<string> dropped, bool isEarlyRun, CancellationToken cancellationToken)
    {
        var history = OwnHistory.Of(run.History, part.Kind.Letter);
        var result = checker.Check(run with { History = history }, cancellationToken);
        if (part.Workload.RequiredCommands.FirstOrDefault(dropped.Contains) is { } required)
        {
            var why = $"it needs {required}, which crashed a node twice and was dropped";
            return List(result.Verdict == Verdict.Invalid ? result : Skipped, UntestedReason.Avoided, Workload, why);
        }

        if (checker != part.Workload.Checkers[0])
            return result;
        foreach (var command in setup.MissingCommands)
        {
            var hasAlternative = part.Workload.Witnesses.Any(witness => witness.HasAlternative && witness.Needs([command]));
            var reason = hasAlternative ? UntestedReason.NotApplicable : UntestedReason.Unsupported;
            result = List(result, reason, command, $"the node does not support this command; the workload {Workload} ran without it");
        }

        ImmutableArray<string> excused = [.. setup.MissingCommands, .. setup.AvoidedCommands, .. dropped];
        var expected = part.Workload.Witnesses.Where(witness => !witness.Needs(excused) && !(isEarlyRun && witness.IsAbsentFromEarlyRuns));
        var missing = FindMissing([.. expected], history);
        return missing.Count == 0
            ? result
            : MarkInconclusive(result, CoverageKinds.NotReached, UntestedReason.NotReached, string.Join("; ", missing.Select(witness => witness.Absence)));
    }

    private List<Witness> FindMissing(List<Witness> missing, History history)
    {
        var open = new Dictionary<int, Operation>();
        foreach (var operation in history.TakeWhile(_ => missing.Count > 0))
        {
            if (operation.Type == OperationType.Invoke)
            {
                open[operation.Process] = operation;
            }
            else if (open.Remove(operation.Process, out var begun))
            {
                var invocation = new Invocation(begun.Function, begun.Key, begun.Value);
                var latency = TimeSpan.FromTicks((operation.Time - begun.Time) / TimeSpan.NanosecondsPerTick);
                var completion = new Completion(operation.Type, operation.Value) { Latency = latency };
                missing.RemoveAll(witness => witness.IsShownBy(part.Workload, invocation, completion));
            }
        }

        return missing.FindAll(witness => !witness.IsDueOnceTried || history.Any(one =>
            one.Type == OperationType.Invoke && witness.Matches(part.Workload, new(one.Function, one.Key, one.Value))));
    }

    private static CheckResult List(CheckResult result, UntestedReason reason, string name, string why) =>
        result with { NotTested = result.NotTested.Add(new Untested(reason, name, why)) };

    private CheckResult MarkInconclusive(CheckResult result, string kind, UntestedReason reason, string why)
    {
        var finding = new Finding(kind, $"The workload {Workload} does not count as tested: {why}.")
        {
            IsDoubt = true,
            Subject = Workload,
        };
        return List(result, reason, Workload, why) with
        {
            Verdict = result.Verdict == Verdict.Invalid ? Verdict.Invalid : Verdict.Unknown,
            Findings = result.Findings.Add(finding),
        };
    }
}
