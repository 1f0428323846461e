using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Explanations;

/// <summary>
/// What explanations show, against the definition. To drop an operation is to forget how it ended: it may have taken effect at any time after it
/// began, or never. (Without a write altogether, a read of it would be wrong for another reason.)
/// </summary>
[Category("Slow")]
internal sealed class MinimalProofTests
{
    private static readonly int Invalid = Thoroughness.Of(10_000);

    [TestCaseSource(typeof(SmallModel), nameof(SmallModel.All))]
    public void Linearizability_proofs_are_sufficient_and_minimal(SmallModel small)
    {
        var wrong = Enumerable.Range(0, int.MaxValue).Select(seed => CallTable.Pair(new RandomCalls(new Random(seed), small.Specification, small.Invent).Make()))
            .Where(table => !BruteForce.IsLinearizable([.. table], "", small.Specification))
            .Take(Invalid);
        Assert.That(wrong.AsParallel().Select(table => Mistake(small, table)).FirstOrDefault(text => text is not null), Is.Null);
    }

    private static string? Mistake(SmallModel small, CallTable table)
    {
        var proof = Prove(small.Model, table);
        var shown = Enumerable.Range(0, proof.Core.Count).Select(proof.Core.Full).ToArray();
        var needed = Enumerable.Range(0, proof.Core.Count).Where(call => proof.Needed.Contains(proof.Core.Calls[call].Id)).ToArray();
        var mistake = IsValid(shown) ? "what is shown is valid"
            : IsValid([.. OthersForgotten(small.Model, proof, table)]) ? "the others would mend it"
            : needed.Any(call => !IsValid([.. shown.Select((one, i) => needed.Contains(i) && i != call ? one : Forget(one))])) ? "something shown is not needed"
            : null;
        return mistake is null ? null : $"{mistake}:\n{new ProofText(proof).Write()}\nof\n{string.Join('\n', table.Select(call => CallText.Of(call) + $" {call.Start}-{call.End}"))}";

        bool IsValid(Call[] calls) => BruteForce.IsLinearizable(calls, "", small.Specification);
    }

    /// <summary>Everything that happened; but what is not needed for the proof is forgotten, or left out if it changed nothing.</summary>
    private static IEnumerable<Call> OthersForgotten(LinearizableModel model, Proof proof, CallTable table)
    {
        for (var id = 0; id < table.Count; id++)
        {
            if (proof.Needed.Contains(id))
                yield return table[id];
            else if (!model.IsReadOnly(table[id]))
                yield return Forget(table[id]);
        }
    }

    private static Call Forget(Call call) => call.IsOk ? call with { Outcome = OperationType.Info, End = Call.Never } : call;

    private static Proof Prove(LinearizableModel model, CallTable table)
    {
        var budget = new SearchBudget(new SearchLimits(TimeSpan.FromMinutes(5), 1 << 26), TimeProvider.System, CancellationToken.None);
        var groups = model.HasKeysInValues ? KeyGroups.ByKeysInValues(table) : KeyGroups.ByKey(table);
        var partition = Partitioner.Split(table, groups, model.IsReadOnly).First(part => model.Decide(part, budget).Verdict == Verdict.Invalid);
        return new LinearizabilityExplainer(model, budget).Prove(partition);
    }
}
