using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Attributes availability findings to the bug that caused the outage.</summary>
internal static class OutageRules
{
    public static void Apply(RunRecord run, List<Clue> clues)
    {
        var down = run.Nodes.Select(node => FindLastStop(run, clues, node)).OfType<Clue>().ToList();
        var keyless = clues.FindAll(clue =>
            !clue.IsConsequence
            && (clue.Signature.StartsWith(MechanismCatalogue.KeysMissed, StringComparison.Ordinal)
                || clue.Signature == "rebuilt-without-key"));
        var useless = down.Concat(keyless).Select(clue => clue.Node).Distinct(StringComparer.Ordinal).Count();
        var quorumLoss = useless * 2 >= run.Nodes.Length ? down.MinBy(clue => clue.Time) ?? keyless.FirstOrDefault() : null;
        var stalled = clues.FindAll(clue => clue.Finding.Kind == MechanismCatalogue.ReplicaStalled);
        var outage = clues.Find(clue => clue.Finding.Kind == MechanismCatalogue.WritesKeepFailing);
        foreach (var clue in clues.Where(clue => clue.Mechanism.Scope == MechanismScope.Service))
        {
            var cause = down.Find(stop => stop.Node == clue.Node) ?? outage ?? quorumLoss ?? keyless.Find(node => node.Node == clue.Node)
                ?? stalled.Find(replica => replica.Node == clue.Node || clue.Node is null);
            if (clue.Finding.Kind == MechanismCatalogue.Unavailable)
                SumUpFailures(clue, cause, clues);
            else if (cause is not null)
                clue.Follow(cause);
        }
    }

    /// <summary>
    /// Returns the finding for a node's last stop, or null if it has none or started again afterwards.
    /// </summary>
    public static Clue? FindLastStop(RunRecord run, List<Clue> clues, string? node) =>
        clues.Where(clue => clue.Mechanism.Scope == MechanismScope.Node && clue.Node == node).MaxBy(clue => clue.Time) is { } stop
        && !NodeStops.StartedAfter(run, node, stop.Time) ? stop : null;

    /// <summary>
    /// Marks a finding about failed requests as a restatement of another that reports the same error or outage.
    /// </summary>
    private static void SumUpFailures(Clue failures, Clue? outage, List<Clue> clues)
    {
        var same = clues.Find(other =>
                other.Mechanism.Name == MechanismCatalogue.KeepsFailing && other.Finding.Variant == failures.Finding.Variant)
            ?? outage
            ?? clues.Find(other => other.Finding.Is(ResourceKinds.WritesStalled, ResourceKinds.ReadsStalled)
                && other.Time <= failures.Time && failures.Time <= other.Operations.Max(one => (long?)one.Time))
            ?? clues.Find(other => other.IsViolation && other.Finding.Kind is "not-live" or "needs-one-leader");
        if (same is not null)
            failures.SumUp(same);
    }
}
