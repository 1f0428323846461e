using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Explanations;

/// <summary>Arguments about pairs of transactions that write a key each. The order of a pair follows from that of the two pairs before it; the last has none.</summary>
internal sealed class ChoiceTextTests
{
    private static readonly Dependency Wrote = new(DependencyKind.WriteWrite, OrderLevel.Data);
    private static readonly Dependency Read = new(DependencyKind.WriteRead, OrderLevel.Data);
    private static readonly Dependency Missed = new(DependencyKind.ReadWrite, OrderLevel.RealTime);

    [Test]
    public void A_proof_is_printed_step_by_step() => Assert.That(Argue(2).Proof, Is.EqualTo("""
          T1 is #1: [w k0 0], by process 100 at n1
          T2 is #3: [w k0 1], by process 101 at n1
          T3 is #5: [w k1 2], by process 102 at n1
          T4 is #7: [w k1 3], by process 103 at n1
          (1) T1's k0 = 0 came before T2's k0 = 1. Otherwise:
              T2 is before T1 (ww): then T2's k0 = 1 came before T1's k0 = 0;
              T1 is before T2 (rw): as is known;
          (2) Neither write can come first:
            if T3's k1 = 2 came before T4's k1 = 3:
              T3 is before T4 (ww): then T3's k1 = 2 came before T4's k1 = 3;
              T4 is before T1 (wr): as is known;
              T1 is before T2 (ww): by (1) T1's k0 = 0 came before T2's k0 = 1;
              T2 is before T3 (wr): as is known;
            if T4's k1 = 3 came before T3's k1 = 2:
              T4 is before T3 (ww): then T4's k1 = 3 came before T3's k1 = 2;
              T3 is before T1 (wr): as is known;
              T1 is before T2 (ww): by (1) T1's k0 = 0 came before T2's k0 = 1;
              T2 is before T4 (wr): as is known;
          So there is no valid order.
        """));

    [Test]
    public void The_anomaly_is_named_after_its_weakest_cycle() =>
        Assert.That((InTurn.Named([Argue(2)]), Argue(2).Key), Is.EqualTo(("G-single-item-realtime 1 3 5 7", "k1")));

    [Test]
    public void Each_cycle_is_drawn_under_its_condition()
    {
        var parts = Argue(2).Parts;

        Assert.That(
            parts.Select(part => part.Heading),
            Is.EqualTo(["(1) unless T1's k0 = 0 came before T2's k0 = 1:", "(2) if T3's k1 = 2 came before T4's k1 = 3:", "(2) if T4's k1 = 3 came before T3's k1 = 2:"]));
        Assert.That(string.Join("; ", parts[0].Transactions), Is.EqualTo("T2 is #3: [w k0 1], by process 101 at n1; T1 is #1: [w k0 0], by process 100 at n1"));
        Assert.That(string.Join("; ", parts[0].Reasons), Is.EqualTo("ww: then T2's k0 = 1 came before T1's k0 = 0; rw: as is known"));
    }

    [TestCase(12, "", 24)]
    [TestCase(13, "  … and so on, up to (12).", 26)]
    [TestCase(60, "  … and so on, up to (59).", 28)]
    public void Of_a_long_argument_eleven_steps_and_the_last_are_shown_with_their_transactions(int steps, string omission, int transactions)
    {
        var anomaly = Argue(steps);

        var lines = anomaly.Proof.Split('\n');
        Assert.That(
            lines.Where(line => line.StartsWith("  (", StringComparison.Ordinal)).Select(line => line.Split(' ')[2]),
            Is.EqualTo(Enumerable.Range(1, 11).Append(steps).Select(number => $"({number})")));
        Assert.That(string.Concat(lines.Where(line => line.Contains('…', StringComparison.Ordinal))), Is.EqualTo(omission));
        Assert.That(anomaly.Operations, Has.Length.EqualTo(transactions));
    }

    [Test]
    public void Without_an_argument_all_writers_are_named_and_twelve_are_shown()
    {
        var (index, pairs) = Writers(7);

        var anomaly = ChoiceText.WithoutProof(index, pairs, [.. Enumerable.Range(0, 7)], AnomalyName.LongFork);

        Assert.That(anomaly.Operations, Has.Length.EqualTo(14));
        Assert.That(anomaly.Parts.Single().Transactions.ToArray(), Is.EqualTo(InTurn.Lines(index.Table)[..12]));
        Assert.That(anomaly.Proof.Split('\n', StringSplitOptions.TrimEntries), Is.EqualTo(InTurn.Lines(index.Table)[..12]));
    }

    private static (KeyIndex Index, OpenPairs Pairs) Writers(int count)
    {
        var index = InTurn.Index(InTurn.Times(2 * count, i => $"w k{i / 2} {i}"));
        var pairs = new OpenPairs(index, InTurn.Budget());
        for (var pair = 0; pair < count; pair++)
            pairs.Add(2 * pair, (2 * pair) + 1);
        return (index, pairs);
    }

    private static Anomaly Argue(int steps)
    {
        var (index, pairs) = Writers(steps);
        var argument = Enumerable.Range(0, steps - 1).Select(pair => new ChoiceStep(pair, IsLikely: true, ChoiceStepKind.Deduced, [Against(pair, isLikely: false)])).ToList();
        argument.Add(new ChoiceStep(steps - 1, IsLikely: true, ChoiceStepKind.Impossible, [Against(steps - 1, isLikely: true), Against(steps - 1, isLikely: false)]));
        var log = new AnomalyLog();
        new ChoiceText(index, pairs, new CycleText(index.Table, new TrustingProof())).AddTo(log, argument);
        return log.Kept.Single();

        List<ChoiceEdge> Against(int pair, bool isLikely)
        {
            List<ChoiceEdge> cycle = [new(pairs[pair].Earlier(isLikely), pairs[pair].Later(isLikely), Wrote, pair)];
            for (var before = Math.Max(0, pair - 2); before < pair; before++)
            {
                cycle.Add(new ChoiceEdge(cycle[^1].To, pairs[before].Likely, Read, ChoiceEdge.Known));
                cycle.Add(new ChoiceEdge(pairs[before].Likely, pairs[before].Other, Wrote, before));
            }

            return [.. cycle, new(cycle[^1].To, cycle[0].From, pair == 0 ? Missed : Read, ChoiceEdge.Known)];
        }
    }
}
