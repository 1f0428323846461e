using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Judging;

/// <summary>
/// Checks that a scenario's custom gRPC calls and programs succeeded. A failure makes the run inconclusive, since its
/// feature was not exercised.
/// </summary>
internal sealed class ActionChecker(Plan plan) : IChecker
{
    public const string Title = "actions";

    public string Name => Title;

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var steps = plan.Steps.OfType<ActionStep>().ToList();
        ImmutableArray<Finding> failures =
        [
            .. from step in steps
               let end = run.Timeline.LastOrDefault(entry => entry.Data is ActionEnded && entry.Name == step.Id)
               where end?.Data is not ActionEnded { IsDone: true }
               let what = end?.Data!.Describe() ?? "was not finished when the run ended"
               let kind = end?.Data is ActionEnded { IsLate: false }
                   ? CoverageKinds.ActionFailed
                   : CoverageKinds.ActionTimedOut
               select new Finding(kind, $"Step {step.Id}, {step.Title}, {what}")
               {
                   IsDoubt = true,
                   Subject = step.Id,
                   Time = end?.Time,
               },
        ];
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("done", steps.Count - failures.Length)
            .Add("exported-files", run.Exports.Sum(export => export.Files.Length));
        return new CheckResult(Name, failures.IsEmpty ? Verdict.Valid : Verdict.Unknown, failures, looked)
        {
            NotTested = [.. failures.Select(one => new Untested(UntestedReason.NotReached, one.Subject!, one.Message))],
        };
    }
}
