using Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Queues;

/// <summary>The two patterns that take a clever way to find in time, against their definitions, on few elements in random order.</summary>
internal sealed class QueuePatternTests
{
    [Test]
    public void An_inversion_is_found_wherever_there_is_one()
    {
        var counts = new int[2];
        for (var seed = 0; seed < 5_000; seed++)
        {
            var elements = Make(new Random(seed));
            var isInverted = elements.Any(first => elements.Any(second => IsInverted(first, second)));
            var found = QueueOrder.FindInversion(elements);

            counts[isInverted ? 1 : 0]++;
            Assert.That(found is not null, Is.EqualTo(isInverted), $"seed {seed}");
            Assert.That(found is not { } pair || IsInverted(pair.First, pair.Second), Is.True, $"seed {seed}");
        }

        Assert.That(counts, Has.All.GreaterThan(500));
    }

    [Test]
    public void An_occupied_interval_is_identified_by_its_first_enqueue()
    {
        var counts = new int[2];
        for (var seed = 0; seed < 1_000; seed++)
        {
            var elements = Make(new Random(seed));
            var stretches = NonEmptyIntervals.Of(elements);
            for (var from = 0; from < 20; from++)
            {
                var to = from + 1 + (seed % 4);
                // Between two events something is in the queue for certain if an element's enqueue was over and its dequeue had not begun.
                bool IsOccupied(int moment) => elements.Any(element => element.EnqueueEnd <= moment && moment < element.DequeueStart);
                var isCovered = Enumerable.Range(from, to - from).All(IsOccupied);
                var begin = from;
                while (isCovered && IsOccupied(begin - 1))
                    begin--;

                counts[isCovered ? 1 : 0]++;
                Assert.That(stretches.Covering(from, to), Is.EqualTo(isCovered ? elements.Single(element => element.EnqueueEnd == begin).Enqueue : default(int?)), $"seed {seed}: {from} to {to}");
            }
        }

        Assert.That(counts, Has.All.GreaterThan(1_000));
    }

    private static bool IsInverted(QueueElement first, QueueElement second) => first.EnqueueEnd < second.EnqueueStart && second.DequeueEnd < first.DequeueStart;

    /// <summary>Five elements whose calls begin and end at moments of their own, the last of which is never taken out.</summary>
    private static QueueElement[] Make(Random random)
    {
        const int Elements = 5;
        var moments = Enumerable.Range(0, 4 * Elements).ToArray();
        random.Shuffle(moments);
        return
        [
            .. moments.Chunk(4).Select((own, number) =>
            {
                Array.Sort(own);
                return number == Elements - 1
                    ? new QueueElement(number, own[0], own[1])
                    : new QueueElement(number, own[0], own[1])
                    {
                        Dequeue = 10 + number,
                        DequeueStart = own[2],
                        DequeueEnd = own[3],
                    };
            }).OrderBy(element => element.EnqueueStart),
        ];
    }
}
