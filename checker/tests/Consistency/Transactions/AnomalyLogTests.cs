using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

internal sealed class AnomalyLogTests
{
    [Test]
    public void All_anomalies_of_a_name_are_counted_and_the_shortest_are_kept()
    {
        var log = new AnomalyLog();
        for (var size = 40; size > 2; size--)
            log.Add("G0", size, () => Of("G0", size));
        log.Add("G1c", 50, () => Of("G1c", 50));

        var kept = log.Kept.Where(anomaly => anomaly.Name == "G0").Select(anomaly => anomaly.Operations.Length).ToList();
        Assert.That(log.Counts, Is.EqualTo(new Dictionary<string, long> { ["G0"] = 38, ["G1c"] = 1 }));
        Assert.That(kept, Is.EquivalentTo(Enumerable.Range(3, kept.Count)));
        Assert.That(log.Kept, Has.One.Property(nameof(Anomaly.Name)).EqualTo("G1c"));
    }

    [TestCase(0)]
    [TestCase(5)]
    public void An_anomaly_that_will_not_be_kept_is_never_formatted(int size)
    {
        var log = new AnomalyLog();
        var described = 0;
        for (var i = 0; i < 50; i++)
        {
            log.Add("G0", size, () =>
            {
                described++;
                return Of("G0", 5);
            });
        }

        Assert.That((log.Kept.Count, log.Counts["G0"]), Is.EqualTo((described, 50L)));
        Assert.That(described, Is.EqualTo(AnomalyLog.ExamplesPerType));
    }

    [Test]
    public void Merging_logs_copies_only_anomalies_with_new_names()
    {
        var (log, other) = (new AnomalyLog(), new AnomalyLog());
        log.Add("G0", () => Of("G0", 1));
        other.Add("G0", () => Of("G0", 2));
        other.Add("G1a", () => Of("G1a", 3));
        other.Add("G1b", () => Of("G1b", 4));

        log.MergeNewTypes(other, name => name != "G1b");

        Assert.That(log.Kept.Select(anomaly => (anomaly.Name, anomaly.Operations.Length)), Is.EqualTo(new[] { ("G0", 1), ("G1a", 3) }));
        Assert.That(log.Counts, Is.EqualTo(new Dictionary<string, long> { ["G0"] = 1, ["G1a"] = 1 }));
        log.Clear();
        Assert.That((log.Kept.Count, log.Counts.Count), Is.EqualTo((0, 0)));
    }

    private static Anomaly Of(string name, int operations) => new(name, "", "") { Operations = [.. Enumerable.Range(0, operations).Select(i => (long)i)] };
}
