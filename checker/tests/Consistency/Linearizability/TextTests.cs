using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

/// <summary>Histories of put and append as the MIT labs make them: fifty clients, lists of pieces, hardly any order in time.</summary>
internal sealed class TextTests
{
    private const int Clients = 50;
    private const int Calls = 250;

    [TestCase(false, false)]
    [TestCase(false, true)]
    [TestCase(true, false)]
    [TestCase(true, true)]
    public void Append_histories_of_fifty_clients_get_the_correct_verdict(bool repeatsPieces, bool losesAppend)
    {
        for (var seed = 0; seed < 20; seed++)
        {
            var table = CallTable.Pair(Make(new Random(seed), repeatsPieces, losesAppend));
            var result = new LinearizabilityChecker(LinearizableModel.KeyValue(), SearchLimits.Default).Check(table, CancellationToken.None);

            Assert.That(result.Verdict, Is.EqualTo(losesAppend ? Verdict.Invalid : Verdict.Valid), $"seed {seed}");
        }
    }

    /// <summary>Each call takes effect in the middle of its time.</summary>
    private static History Make(Random random, bool repeatsPieces, bool losesAppend)
    {
        var builder = new HistoryBuilder();
        var (text, lost) = ("", "");
        for (var i = 0; i < Calls; i++)
        {
            var (from, to) = ((i * 1000) - random.Next(Clients * 500), (i * 1000) + random.Next(Clients * 500));
            var piece = repeatsPieces && i % 10 == 0 ? "x 0 0 y" : $"x {i} y";
            if (i % 2 == 0)
            {
                builder.Add("get", "k", OperationValue.Nil, OperationValue.Of(text), from, to, OperationType.Ok, null);
                continue;
            }

            text = i % 41 == 0 ? piece : text + piece;
            builder.Add(i % 41 == 0 ? "put" : "append", "k", OperationValue.Of(piece), OperationValue.Of(piece), from, to, OperationType.Ok, null);
            if (losesAppend && i == Calls / 2)
                lost = piece;
            if (lost.Length > 0 && i == (Calls / 2) + 6)
                text = text.Replace(lost, "", StringComparison.Ordinal);
        }

        return builder.ToHistory();
    }
}
