using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes;

internal sealed class RivalTests
{
    [TestCase("redis-model")]
    [TestCase("dynamodb-model")]
    [TestCase("s3-model")]
    [TestCase("sqs-model")]
    public void Some_writes_of_shared_keys_have_a_competing_write_with_other_values(string workload)
    {
        using var mix = new Mix([.. WorkloadCatalogue.KindsToRun(workload)], 1, _ => null!);
        var races = new List<(Invocation First, Invocation Second)>();
        for (var index = 0; index < 1000; index += 2)
        {
            var first = mix.Next(new(index, 0, 0));
            if (first.Rival?.Invoke(new(index + 1, 1, 0)) is { } second)
            {
                races.Add((first, second));
                mix.Completed(second, new Completion(OperationType.Fail, second.Value));
            }

            mix.Completed(first, new Completion(OperationType.Fail, first.Value));
        }

        Assert.That(races, Has.Count.InRange(20, 150));
        Assert.That(races.Exists(race => race.First.Value != race.Second.Value));
        foreach (var (first, second) in races)
        {
            Assert.That(Generations.IsShared(first) && mix.KindOf(first).Writes, first.ToString());
            Assert.That((second.Key, mix.KindOf(second).Name), Is.EqualTo((first.Key, mix.KindOf(first).Name)));
        }
    }

    [Test]
    public void Only_the_canaries_of_the_original_are_replaced()
    {
        using var codec = new CanaryCodec(1);

        var copy = RivalValues.Replace(codec, Request(new(7, 3, 1, 2)), original: 7, new OperationSlot(8, 5, 2));

        Assert.That(copy, Is.EqualTo(Request(new(8, 3, 2, 5))));

        OperationValue Request(CanaryContent own) => OperationValue.Of(
            OperationValue.Of($"CNRY if {codec.Encode(new(4, 0, 0, 0))} put {codec.Encode(own)}"), 9, OperationValue.Nil);
    }
}
