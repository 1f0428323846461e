using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>Converts a proof to a finding that lists the same operations as its text and picture.</summary>
internal static class ProofFinding
{
    private const int MostNamed = 4;

    public static Finding Of(Proof proof)
    {
        var shown = ShownCalls.Of(proof);
        var finding = proof.Pattern ?? proof.Core.FindingOf(proof.Kind, Message(proof, shown), proof.Culprit);
        return finding with { Operations = [.. shown.Select(call => proof.Core.Full(call).Index).Order()] };
    }

    private static string Message(Proof proof, IReadOnlyList<int> shown)
    {
        var named = shown.Where(call => call != proof.Culprit).TakeLast(MostNamed - 1).Append(proof.Culprit).Select(proof.Core.Describe);
        var more = proof.Core.Count > MostNamed ? FormattableString.Invariant($"{proof.Core.Count - MostNamed} more, ") : "";
        var reason = SetReason.Find(proof) is { } plain ? $" {plain}." : "";
        return $"not linearizable: no order explains the results of {more}{string.Join(", ", named)}.{reason}";
    }
}
