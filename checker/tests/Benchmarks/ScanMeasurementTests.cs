using Elastickv.Jepsen.Checker.Benchmarks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Benchmarks;

[Category("Slow")]
internal sealed class ScanMeasurementTests
{
    [Test]
    public void The_leaks_of_all_files_are_counted()
    {
        var value = new byte[48];
        new Random(1).NextBytes(value);
        var run = TestRun.Of([new Disk("n1").With("one", value).With("two", value).Image], [new Canary(Phase.Phase2, "r1", value, Acked: true)]);

        var measured = ScanMeasurement.Of(run, CancellationToken.None);

        Assert.That(measured.Found, Is.EqualTo(2));
        Assert.That(measured.Bytes, Is.GreaterThanOrEqualTo(2 * value.Length));
    }
}
