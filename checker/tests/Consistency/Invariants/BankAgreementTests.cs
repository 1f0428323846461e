using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

/// <summary>
/// The bank against linearizability, tried in full. A history of a bank is too long for that, so the checker judges each read by itself: it may overlook what only several reads together
/// show, but must never find fault with a history that is right.
/// </summary>
internal sealed class BankAgreementTests
{
    private const long Opening = 100;
    private static readonly int Histories = Thoroughness.Of(100_000);

    /// <summary>The last one has a coin too many.</summary>
    private static readonly OperationValue[] Statements = [.. Enumerable.Range(-24, 49).Select(moved => Statement(Opening + moved, Opening - moved)), Statement(Opening + 1, Opening)];

    [Test]
    public void The_bank_checker_has_no_false_positives_and_finds_most_violations()
    {
        var (right, found, missed) = (0, 0, 0);
        var falseAlarm = Enumerable.Range(0, Histories).AsParallel().Select(seed =>
        {
            var events = new RandomCalls(new Random(seed), Move, Invent).Make();
            var isRight = BruteForce.IsLinearizable([.. CallTable.Pair(events)], "", Move);
            var check = HistoryModelCatalogue.Find("bank-balances")!.Begin(new CheckRequest { Explains = false });
            events.ForEach(check.Add);
            var isFound = check.Decide(SearchLimits.Default, CancellationToken.None).Result.Verdict == Verdict.Invalid;
            Interlocked.Add(ref right, isRight ? 1 : 0);
            Interlocked.Add(ref found, !isRight && isFound ? 1 : 0);
            Interlocked.Add(ref missed, !isRight && !isFound ? 1 : 0);
            return isRight && isFound ? $"seed {seed}:\n{string.Join('\n', events)}" : null;
        }).FirstOrDefault(text => text is not null);

        Assert.That(falseAlarm, Is.Null);
        Assert.That(right, Is.GreaterThan(Histories / 5));
        Assert.That(found, Is.GreaterThan(4 * missed), $"{missed} missed");
    }

    private static RandomCalls.Invention Invent(Random random, int number)
    {
        if (random.Next(2) == 0)
            return new(FunctionName.Read, OperationValue.Nil, Statements);
        var transfer = random.Next(2) == 0 ? Transfer("a", "b", random) : Transfer("b", "a", random);
        return new(FunctionName.Transfer, transfer, transfer);
    }

    /// <summary>The state is what was moved to the account a.</summary>
    private static IEnumerable<string> Move(string state, Call call)
    {
        var moved = state.Length == 0 ? 0 : long.Parse(state);
        if (call.Function == FunctionName.Transfer)
            return [$"{(call.Value[0].Text == "b" ? moved + call.Value[2].Integer : moved - call.Value[2].Integer)}"];
        return !call.IsOk || call.Value == Statement(Opening + moved, Opening - moved) ? [state] : [];
    }

    private static OperationValue Transfer(string from, string to, Random random) => OperationValue.Of(OperationValue.Of(from), OperationValue.Of(to), random.Next(1, 4));

    private static OperationValue Statement(long one, long other) => OperationValue.Of(OperationValue.Of(OperationValue.Of("a"), one), OperationValue.Of(OperationValue.Of("b"), other));
}
