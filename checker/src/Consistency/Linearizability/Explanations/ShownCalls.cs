using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>Selects the calls to display when a proof is too long to read.</summary>
internal static class ShownCalls
{
    public const int MaxCalls = 14;

    private const int MaxOrder = 8;

    /// <summary>Returns the violating call and as many of the latest other calls as fit, in invocation order.</summary>
    public static IReadOnlyList<int> Of(Proof proof)
    {
        var calls = Enumerable.Range(0, proof.Core.Count);
        return [.. calls.Where(call => call != proof.Culprit).TakeLast(MaxCalls - 1).Append(proof.Culprit).Order()];
    }

    /// <summary>Truncates a linearization to its last few calls for display.</summary>
    public static ImmutableArray<int> LastOf(ImmutableArray<int> order) => order.Length <= MaxOrder ? order : order[^MaxOrder..];
}
