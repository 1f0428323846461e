using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>A storage rotation switches the envelope off, which shows only in the next write.</summary>
internal sealed class LifeProofTests
{
    [Test]
    public async Task A_violation_is_announced_with_its_first_difference_before_it_is_shrunk_and_again_afterwards()
    {
        var proven = new List<TwinDifference>();
        await using var lane = new LifeLane(new FakeRunner(Encrypt), new FakeRunner(EndEncryption));
        var comparison = new LifeComparison(Lend(lane), new([], []), TimeProvider.System)
        {
            Budget = TimeSpan.FromHours(1),
            LastTier = 0,
            Proven = proven.Add,
        };

        var report = await comparison.RunAsync(new("base", "candidate", 1), CancellationToken.None);

        var (first, second) = (proven[0], proven[1]);
        Assert.That((first.IsProvisional, second.IsProvisional), Is.EqualTo((true, false)));
        Assert.That(second.Requests, Has.Length.LessThan(first.Requests.Length));
        foreach (var failure in (TwinDifference[])[first, second, report.Differences[0]])
        {
            var step = failure.Requests.Single(line => line.EndsWith("storage key", StringComparison.Ordinal));
            Assert.That(
                failure.Evidence[0],
                Is.EqualTo($"first difference: step {step.Split('.')[0]}, sidecar: storage envelope true -> false"));
        }
    }

    private static LifeOutcome Encrypt(Life life, int earlier, LifeOutcome outcome) =>
        outcome.Add(LifeOutcome.Keys, "storage envelope: True");

    private static LifeOutcome EndEncryption(Life life, int earlier, LifeOutcome outcome) => outcome
        .Add(LifeOutcome.Keys, $"storage envelope: {!life.Has(KeyVerb.RotateStorage)}")
        .Add(
            LifeOutcome.Violations,
            life.Has(KeyVerb.RotateStorage) && life.IsWritten ? [LifeViolations.ClearStore] : []);
}
