using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>Selects the failure cause that a bisection or fix verification looks for.</summary>
internal static class CauseChoice
{
    /// <summary>Creates the target cause from a <c>--cause</c> signature or failure mode name.</summary>
    /// <exception cref="BadInputException">No cause can have that name, so every build would pass.</exception>
    public static SoughtCause FromName(string name) =>
        name.Split(": ")[0] is var mechanism
        && (mechanism == Cause.NodeDown || CauseFinder.Mechanisms.Contains(mechanism))
            ? new SoughtCause(name, symptom => symptom.IsCalled(name), [Milestones.WholePlan])
            : throw new BadInputException(
                $"--cause {name} is unknown: copy a signature or mechanism from verdict.json.");

    /// <summary>
    /// Selects a stored run's cause: the named one, else a proven regression, else the first not accepted as known.
    /// Returns null if there is none.
    /// </summary>
    /// <param name="isOwnPlan">Whether the run's own plan is replayed. A smaller one has another trigger.</param>
    /// <exception cref="BadInputException">The run has causes, but none of that name.</exception>
    public static SoughtCause? FromRun(RunFolder run, bool isOwnPlan, string? name)
    {
        var accepts = run.ReadSubject()?.AcceptsKnown == true;
        var (blamed, issues) = (StoredOutcome.ReadBlamed(run), StoredOutcome.ReadBlamedIssues(run));
        var all = RunSample.Read(run, new OutcomePolicy { AcceptsKnown = accepts }).Symptoms
            .Where(one => !one.IsCount || IsBlamed(one))
            .OrderBy(one => one.IsConsequence);
        var symptoms = CauseIdentity
            .Rank(all, one => one.Identity with { Signature = SoughtCause.Of(one).Name }, blamed)
            .OrderBy(one => !issues.Contains(one.Known))
            .ToList();
        if (symptoms.Find(one => name is null ? !one.IsAccepted || IsBlamed(one) : one.IsCalled(name)) is not { } seen)
        {
            return name is null || symptoms.Count == 0 ? null : throw new BadInputException(
                $"--cause {name} is not in that run: "
                + $"name one of {string.Join("; ", symptoms.Select(one => one.Signature))}.");
        }

        // A list that the run did not have must not hide the cause. What its own list accepted is another bug.
        var sought = SoughtCause.Of(seen);
        var hasSignature = seen.Signature != seen.Mechanism || run.ReadSubject()?.Suite is not null;
        return new SoughtCause(
            sought.Name,
            other => (!other.IsAccepted || !accepts || seen.IsAccepted)
                && (hasSignature
                    ? sought.Matches(other with { IsAccepted = false, Known = other.Known ?? seen.Known })
                    : other.IsCalled(seen.Mechanism)),
            isOwnPlan ? seen.Trigger : [Milestones.WholePlan]);

        bool IsBlamed(Symptom symptom) => blamed.Contains(symptom.Signature, StringComparer.Ordinal)
            || blamed.Contains(symptom.Identity.Appearance, StringComparer.Ordinal);
    }
}
