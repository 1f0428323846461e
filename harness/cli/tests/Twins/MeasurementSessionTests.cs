using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[Category("Slow")]
internal sealed class MeasurementSessionTests
{
    [Test]
    public async Task A_node_that_compresses_reveals_its_secret_and_its_rotations_are_counted()
    {
        using var queue = MachineQueue.Open(Timeout.InfiniteTimeSpan, Path.GetTempPath(), TextWriter.Null, default);
        var node = Subjects.Name(Driver.Process, BuiltPrograms.Node, null, commit: null);
        var setup = Overrides.None.Then(settings => settings with { NodeArgs = ["--encryption-compress"] });
        var request = new TwinRequest(node, Base: null, setup) { Tables = [], Duration = TimeSpan.Zero };

        var report = await new MeasurementSession(request, queue).RunAsync(stored: null, default);

        var found = report.Measurements.ToDictionary(one => one.Kind);
        Assert.That(found[MeasurementKind.RowSizes].Excess, Is.Positive, found[MeasurementKind.RowSizes].Describe());
        Assert.That(found[MeasurementKind.RotationCalls].Low, Is.Positive);
        Assert.That(found[MeasurementKind.RotationCalls].Excess, Is.Zero);
        Assert.That(report.Differences, Is.Empty);
    }
}
