namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>Translates call indices between the partitions of a proof.</summary>
internal static class ProofCalls
{
    /// <summary>Converts a call's index in <see cref="Proof.Before"/> to its index in <c>Proof.Core</c>.</summary>
    public static int InCore(Proof proof, int callBefore)
    {
        var id = proof.Before.Calls[callBefore].Id;
        for (var call = 0; call < proof.Core.Count; call++)
        {
            if (proof.Core.Calls[call].Id == id)
                return call;
        }

        throw new InvalidOperationException("what comes before is part of the core");
    }
}
