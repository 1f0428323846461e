using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Explanations;

/// <summary>Proofs that are larger or less certain than most.</summary>
internal sealed class ProofTextTests
{
    [Test]
    public void The_text_gives_an_upper_bound_when_the_first_violation_is_unknown()
    {
        var proof = Prove(LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1).Write(2, 2, 3).Read(1, 4, 5));

        Assert.That(new ProofText(proof with { IsFirst = false }).Write(), Does.StartWith(
            "Key x is not linearizable. After 2 of 3 completed operations, at the latest at\n#5 (read 1), no order explains the results. These operations prove it:\n"));
    }

    /// <summary>Twenty were added one by one, and a read saw sixteen: seventeen of them prove it.</summary>
    [Test]
    public void Of_many_operations_the_last_are_shown()
    {
        var history = new HistoryBuilder();
        for (var i = 0; i < 20; i++)
            history.Add("add", "c", 1, 1, 2 * i, (2 * i) + 1, OperationType.Ok, null);
        var proof = Prove(LinearizableModel.Counter().BySearch(), history.Add("read", "c", default, 16, 100, 101, OperationType.Ok, null));
        var text = new ProofText(proof).Write();
        var shown = text.Split('\n').Where(line => line.Contains("process", StringComparison.Ordinal)).ToList();

        Assert.That(proof.Core.Count, Is.GreaterThan(ShownCalls.MaxCalls));
        Assert.That(shown, Has.Count.EqualTo(ShownCalls.MaxCalls));
        Assert.That(shown[^1], Does.StartWith("  > #41"));
        Assert.That(shown.SkipLast(1).Select(line => line[4..8].Trim()), Is.EqualTo(Enumerable.Range(20 - ShownCalls.MaxCalls + 1, ShownCalls.MaxCalls - 1).Select(i => $"#{(2 * i) + 1}")));
        Assert.That(text, Does.Contain($"    … and {proof.Core.Count - ShownCalls.MaxCalls} earlier operations\n").And.Contain("is valid: … #"));
    }

    /// <summary>Sixteen characters are told whole. After the letters come numbers.</summary>
    [Test]
    public void Long_values_have_names()
    {
        var names = new Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations.CallNames(Partitions.Single(new HistoryBuilder().Write(1, 0, 1).Read(1, 2, 3)));

        Assert.That(names.Of(OperationValue.Of(new string('x', 16))), Is.EqualTo(new string('x', 16)));
        Assert.That(
            Enumerable.Range(0, 28).Select(i => names.Of(OperationValue.Of($"{i:d2} is a long value"))),
            Is.EqualTo(Enumerable.Range('A', 26).Select(letter => $"{(char)letter}").Concat(["V26", "V27"])));
        Assert.That(names.Of(OperationValue.Of("01 is a long value")), Is.EqualTo("B"));
        Assert.That(names.OfState("01 is a long value"), Is.EqualTo("B"));
        Assert.That((names.OfState(""), names.OfState("7")), Is.EqualTo(("empty", "7")));
        Assert.That(names.Legend.Take(2), Is.EqualTo(new[] { ("A", "00 is a long value"), ("B", "01 is a long value") }));
    }

    private static Proof Prove(LinearizableModel model, HistoryBuilder history) => new LinearizabilityExplainer(model, Partitions.Budget()).Prove(Partitions.Single(history));
}
