using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Series;

/// <summary>What a series keeps of one run.</summary>
/// <param name="Verdict">The verdict that counts for the exit code.</param>
/// <param name="IsConclusive">Whether every check came to a result.</param>
/// <param name="Symptoms">Its violations.</param>
/// <param name="Reached">Its <see cref="Milestones"/>.</param>
internal sealed record RunSample(
    Verdict Verdict, bool IsConclusive, ImmutableArray<Symptom> Symptoms, ImmutableArray<string> Reached)
{
    /// <summary>Null if the run was not kept.</summary>
    public string? Folder { get; init; }

    /// <param name="isTested">Whether a run is conclusive enough for its campaign.</param>
    public static RunSample Read(RunFolder folder, KnownIssueChoice known, Func<RunVerdict, bool>? isTested = null)
    {
        using var file = File.OpenRead(folder.Verdict);
        var verdict = VerdictFile.Read(file, folder.Verdict);
        ImmutableArray<RunEvent> timeline = [.. TimelineReader.ReadFile(folder.Timeline)];
        var sample = Of(verdict, timeline, known);
        return sample with { Folder = folder.Root, IsConclusive = isTested?.Invoke(verdict) ?? sample.IsConclusive };
    }

    public static RunSample Of(RunVerdict verdict, ImmutableArray<RunEvent> timeline, KnownIssueChoice known)
    {
        var (milestones, counted) = (new Milestones(timeline, verdict), known.Of(verdict));
        var symptoms = verdict.Verdict == Verdict.Invalid ? verdict.Causes.SelectMany(Describe) : [];
        return new RunSample(
            counted, counted == Verdict.Valid || milestones.IsConclusive, [.. symptoms], milestones.Reached);

        IEnumerable<Symptom> Describe(Cause cause)
        {
            var (isKnown, trigger) = (known.Accepts && cause.Known is not null, milestones.FindTrigger(cause));
            var signature = cause.Signature ?? cause.Mechanism;
            yield return new Symptom(signature, cause.Mechanism, Math.Max(1, cause.Findings), trigger)
            {
                IsAccepted = isKnown && cause.NotAccepted.IsEmpty,
            };
            foreach (var name in cause.Consequences)
            {
                var isAccepted = isKnown && !cause.NotAccepted.Contains(name);
                yield return new Symptom(name, name, 1, trigger) { IsConsequence = true, IsAccepted = isAccepted };
            }
        }
    }

    /// <summary>The verdict, and the causes that are not accepted.</summary>
    public override string ToString()
    {
        var causes = Symptoms.Where(one => !one.IsAccepted && !one.IsConsequence).Select(one => one.Signature);
        return $"{VerdictName.Of(Verdict)}{(Verdict == Verdict.Invalid ? $": {string.Join("; ", causes)}" : "")}";
    }
}
