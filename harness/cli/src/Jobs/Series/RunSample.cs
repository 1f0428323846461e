using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>The summary of one run used by repeats, comparisons and bisection.</summary>
/// <param name="Verdict">The verdict that counts for the exit code.</param>
/// <param name="Reached">Its <see cref="Milestones"/>.</param>
internal sealed record RunSample(
    Verdict Verdict, bool IsConclusive, ImmutableArray<Symptom> Symptoms, ImmutableArray<string> Reached)
{
    /// <summary>The run's folder; null if it was deleted.</summary>
    public string? Folder { get; init; }

    public string? LastingDoubt { get; init; }

    /// <summary>The names of the checks that an unknown format has switched off.</summary>
    public ImmutableArray<string> ChecksOff { get => field.IsDefault ? [] : field; init; }

    internal bool ResemblesBug { get; init; }

    public static RunSample Read(RunFolder folder, OutcomePolicy policy)
    {
        using var file = File.OpenRead(folder.Verdict);
        return Of(new JudgedRun(folder, VerdictFile.Read(file, folder.Verdict)), policy);
    }

    public static RunSample Of(JudgedRun run, OutcomePolicy policy) =>
        Of(run.Verdict, [.. TimelineReader.ReadFile(run.Folder.Timeline)], policy) with { Folder = run.Folder.Root };

    public static RunSample Of(RunVerdict verdict, ImmutableArray<RunEvent> timeline, OutcomePolicy policy)
    {
        var milestones = new Milestones(timeline, verdict);
        var causes = verdict.Verdict == Verdict.Invalid ? HarmOrder.Sort(verdict.Causes, []) : [];
        var ifShared = policy.Decide(verdict, ComparisonResult.NoWorseButUntested);
        return new RunSample(
            policy.Decide(verdict).Verdict,
            ifShared.Undecided.IsEmpty,
            [.. causes.SelectMany(Describe), .. verdict.Counts.Select(Measure)],
            milestones.Reached)
        {
            LastingDoubt = ifShared.LastingDoubt?.Message,
            ChecksOff = [.. BaseSight.ListOff(verdict).Select(item => item.Name)],
            ResemblesBug = !verdict.Resembled.IsEmpty,
        };

        Symptom Measure(FindingCount count)
        {
            var keys = count.Keys is null ? "" : $", keys {count.Keys}";
            var name = $"{count.Signature} (found by {count.Checker}{keys})";
            var cause = verdict.Causes.FirstOrDefault(one => one.Parts.Any(part => part.Signature == count.Signature));
            var trigger = cause is null ? [] : milestones.FindTrigger(cause);
            return new(name, name, int.CreateSaturating(count.Count), trigger) { IsCount = true, IsAccepted = true };
        }

        IEnumerable<Symptom> Describe(Cause cause)
        {
            var (isKnown, trigger) = (policy.AcceptsKnown && cause.Known is not null, milestones.FindTrigger(cause));
            var identity = CauseIdentity.Of(cause);
            var severity = CauseSorting.IsNew(cause) ? CauseGravity.Of(cause) : Severity.Outage;
            var (isGrave, isWrongAnswer) = (severity == Severity.Grave, severity == Severity.WrongAnswer);
            yield return new Symptom(identity.Name, cause.Mechanism, Math.Max(1, cause.Findings), trigger)
            {
                Step = identity.Step,
                IsGrave = isGrave,
                IsWrongAnswer = isWrongAnswer,
                IsAccepted = isKnown && cause.NotAccepted.IsEmpty,
                Known = isKnown && cause.NotAccepted.IsEmpty ? cause.Known : null,
            };
            foreach (var name in cause.Consequences)
            {
                var isAccepted = isKnown && !cause.NotAccepted.Contains(name);
                yield return new Symptom(name, name, 1, trigger)
                {
                    IsConsequence = true,
                    IsAccepted = isAccepted,
                    IsGrave = isGrave && !isAccepted,
                    IsWrongAnswer = isWrongAnswer,
                };
            }
        }
    }

    /// <summary>The verdict, and the causes that are not accepted.</summary>
    public override string ToString()
    {
        if (Verdict == Verdict.Valid && !Symptoms.IsEmpty)
            return "only known issues";
        var causes = Symptoms.Where(one => !one.IsAccepted && !one.IsConsequence)
            .Select(one => one.Identity.Appearance);
        return $"{VerdictName.Of(Verdict)}{(Verdict == Verdict.Invalid ? $": {string.Join("; ", causes)}" : "")}";
    }
}
