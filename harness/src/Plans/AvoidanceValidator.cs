using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>Checks an <see cref="Avoidance"/>. A misspelt one would silently avoid nothing.</summary>
internal static class AvoidanceValidator
{
    private const int MaxEntries = 10_000;
    private const double MaxSeconds = 60;

    /// <param name="faults">The fault catalogue.</param>
    /// <exception cref="PlanException">A name is unknown, or a value is out of its range.</exception>
    public static void Validate(Avoidance avoidance, ImmutableArray<Fault> faults)
    {
        CheckFields(avoidance);
        string[] known =
        [
            AvoidedFault.All, AvoidedFault.Restarts, AvoidedFault.Transfers,
            .. faults.Select(fault => fault.Group).Distinct(StringComparer.Ordinal),
            .. faults.Select(fault => fault.Name),
        ];
        if (avoidance.Faults.FirstOrDefault(rule => !known.Contains(rule.Fault, StringComparer.Ordinal)) is { } unknown)
            throw new PlanException(
                $"the avoided fault {unknown.Fault} is unknown; "
                + (NameHint.Suggest(unknown.Fault, known) ?? $"use one of {string.Join(", ", known)}."));
        foreach (var except in avoidance.Faults.Select(rule => rule.Except).OfType<string>())
        {
            if (!faults.Any(fault => fault.Name == except || fault.Group == except))
                throw new PlanException($"the exception {except} is unknown; name a fault or a group of faults.");
        }

        foreach (var rule in avoidance.Faults.Where(rule => rule.Way is not null))
        {
            var ways = faults.Where(rule.SelectsKind).OfType<IHasWays>().SelectMany(fault => fault.Ways).ToList();
            var remedy = ways.Count == 0 ? "leave it out" : $"use one of \"{string.Join("\", \"", ways)}\"";
            if (!ways.Contains(rule.Way!))
                throw new PlanException($"the avoided fault {rule.Fault} has no way \"{rule.Way}\"; {remedy}.");
        }
    }

    /// <summary>Checks everything but the names of faults.</summary>
    internal static void CheckFields(Avoidance avoidance)
    {
        if (avoidance.Commands.Any(string.IsNullOrWhiteSpace))
            throw new PlanException("an avoided command is empty; give its name, such as SCAN.");
        foreach (var pair in avoidance.Pairs)
            PairName.Parse(pair);
        if (avoidance.Workarounds.Except(Workaround.All, StringComparer.Ordinal).ToList() is [var unknown, ..])
            throw new PlanException(
                $"the workaround {unknown ?? "null"} is unknown; use one of {string.Join(", ", Workaround.All)}.");
        PlanLimits.CheckNodeSettings(avoidance.NodeArgs, avoidance.NodeEnv);
        foreach (var rule in avoidance.Faults)
            Check(rule ?? throw new PlanException("an avoided fault is null; remove it."));
    }

    private static void Check(AvoidedFault rule)
    {
        var subject = $"the avoided fault {rule.Fault}";
        var steps = string.Join(", ", RolloutAction.All);
        foreach (var step in new[] { rule.From, rule.Until }.OfType<string>())
        {
            if (RolloutAction.Position(step) < 0)
                throw new PlanException($"{subject} names the unknown step {step}; use one of {steps}.");
        }

        if (rule.Last < rule.First)
            throw new PlanException(
                $"{subject} ends at {rule.Until}, before {rule.From} where it starts; the order is {steps}.");
        if (rule.Entries is < 0 or > MaxEntries || rule.Seconds is not (>= 0 and <= MaxSeconds))
            throw new PlanException($"{subject} must have entries from 0 to {MaxEntries} and seconds from 0 to {MaxSeconds}.");
        if (rule.SnapshotAfterCutover && rule.Until != RolloutAction.EnableRaftEnvelope)
            throw new PlanException(
                $"{subject} has snapshot-after-cutover; set until to {RolloutAction.EnableRaftEnvelope}.");
        if (rule.Until is null && (rule.Registered || rule.Entries > 0 || rule.Seconds > 0 || rule.Spaced))
            throw new PlanException($"{subject} waits after a step but does not name the step; set until.");
    }
}
