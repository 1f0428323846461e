using Elastickv.Jepsen.Checker.Benchmarks;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Benchmarks;

internal sealed class SyntheticRegistersTests
{
    [Test]
    public void Events_are_numbered_and_every_call_ends()
    {
        var events = new SyntheticRegisters(1) { Operations = 200, Keys = 3, Clients = 4 }.Make().ToList();

        Assert.That(events.Select(one => (one.Index, one.Time)), Is.EqualTo(Enumerable.Range(0, 400).Select(i => ((long)i, i * 1000L))));
        Assert.That(events.Select(one => one.Key).Distinct(), Is.EquivalentTo(new[] { "r0", "r1", "r2" }));
        Assert.That(events.Select(one => one.Process).Distinct(), Is.EquivalentTo(new[] { 0, 1, 2, 3 }));
        Assert.That(CallTable.Pair(events).Count(call => call.IsOk), Is.EqualTo(200));
    }

    [Test]
    public void Operation_ratios_match_the_settings()
    {
        var calls = Calls(new(1) { Operations = 1000, ReadShare = 0.2, CasShare = 0.25, IndeterminateShare = 0.25 });

        Assert.That(calls.Count(call => call.IsRead), Is.InRange(150, 250));
        Assert.That(calls.Count(call => call.Function == "cas"), Is.InRange(150, 250));
        Assert.That(calls.Count(call => call.Outcome == OperationType.Info), Is.InRange(150, 250));
        Assert.That(calls.Where(call => call.Outcome == OperationType.Fail).Select(call => call.Function).Distinct(), Is.EqualTo(new[] { "cas" }));
        Assert.That(calls.Where(call => call.IsRead && !call.IsOk), Is.Empty);
    }

    [TestCase(0, 50)]
    [TestCase(3, 3)]
    public void Values_are_counted_from_one(int distinct, int last) =>
        Assert.That(
            Calls(new(1) { Operations = 50, ReadShare = 0, DistinctValues = distinct }).Select(call => (int)call.Value.Integer!.Value).Distinct(),
            Is.EquivalentTo(Enumerable.Range(1, last)));

    [Test]
    public void A_single_client_reads_its_own_last_write()
    {
        var register = OperationValue.Nil;
        foreach (var call in Calls(new(1) { Operations = 100, Clients = 1, CasShare = 0.5 }))
        {
            Assert.That(call.IsOk, Is.True);
            if (call.Function != "write")
                Assert.That(call.IsRead ? call.Value : call.Value[0], Is.EqualTo(register));
            register = call.Function == "cas" ? call.Value[1] : call.Value;
        }
    }

    [Test]
    public void An_indeterminate_write_retires_its_process_and_may_take_effect()
    {
        var calls = Calls(new(1) { Operations = 200, Clients = 1, IndeterminateShare = 1 });
        var writes = calls.Where(call => !call.IsRead).ToList();

        Assert.That(writes.Select(call => call.Process), Is.EqualTo(Enumerable.Range(0, writes.Count)));
        Assert.That(calls.Where(call => call.IsRead).DistinctBy(call => call.Value).Count(), Is.InRange(writes.Count / 4, writes.Count * 3 / 4));
    }

    [Test]
    public void The_stale_read_is_the_first_of_the_last_tenth_and_sees_the_first_value([Range(1, 4)] int seed)
    {
        var expected = Calls(new(seed) { Operations = 100, Clients = 1 }).ToList();
        var stale = expected.FindIndex(90, call => call.IsRead);
        expected[stale] = expected[stale] with { Value = 1 };

        Assert.That(Calls(new(seed) { Operations = 100, Clients = 1, PlantStaleRead = true }), Is.EqualTo(expected));
    }

    [Test]
    public void With_repeated_values_a_new_process_appends_the_stale_read()
    {
        var events = new SyntheticRegisters(1) { Operations = 50, DistinctValues = 3, PlantStaleRead = true }.Make().ToList();

        Assert.That(events[..100], Is.EqualTo(new SyntheticRegisters(1) { Operations = 50, DistinctValues = 3 }.Make().ToList()));
        Assert.That(events[100..].Select(Describe), Is.EqualTo(new[] { "20 Invoke write 1", "20 Ok write 1", "20 Invoke read nil", "20 Ok read 2" }));
    }

    [Test]
    public void Crashed_compare_and_sets_never_end() =>
        Assert.That(
            new SyntheticRegisters(1) { Operations = 0, Clients = 1, CrashedCas = 4 }.Make().Select(Describe).ToList(),
            Is.EqualTo(new[] { "1 Invoke cas [1 3]", "2 Invoke cas [2 4]", "3 Invoke cas [3 5]", "4 Invoke cas [4 3]" }));

    [Test]
    public void The_new_value_of_a_failed_cas_is_never_read()
    {
        var calls = Calls(new(1) { Operations = 100, CasShare = 1 });
        var failed = calls.Where(call => call.Outcome == OperationType.Fail).Select(call => call.Value[1]).ToList();

        Assert.That(failed, Is.Not.Empty);
        Assert.That(calls.Where(call => call.IsRead && failed.Contains(call.Value)), Is.Empty);
    }

    [Test]
    public void With_many_clients_indeterminate_writes_take_effect_slowly()
    {
        var calls = Calls(new(1) { Operations = 400, Clients = 20, IndeterminateShare = 1 });
        Assert.That(calls.Where(call => call.IsRead).DistinctBy(call => call.Value).Count(), Is.InRange(2, 25), "one at every twentieth of 200 reads");
    }

    private static string Describe(Operation one) => $"{one.Process} {one.Type} {one.Function} {one.Value}";

    private static CallTable Calls(SyntheticRegisters registers) => CallTable.Pair(registers.Make());
}
