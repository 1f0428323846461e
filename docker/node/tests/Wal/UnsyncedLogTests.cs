using Elastickv.Node.Defects.Disks;
using Elastickv.Node.Files;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Tests.Wal;

/// <summary>The planted defect <c>log-unsynced</c>: only a power loss shows it.</summary>
[NonParallelizable]
public sealed class UnsyncedLogTests
{
    private static readonly AsyncLocal<List<DurableStepKind>?> Steps = new();

    [TearDown]
    public void StopListening() => DurableSteps.Observer = null;

    [TestCase(false)]
    [TestCase(true)]
    public void With_the_defect_what_is_appended_is_written_and_not_flushed(bool isUnsynced)
    {
        using var fixture = new LogFixture();
        using var log = fixture.Open(out _, LogFixture.Small with { Sync = isUnsynced ? new LogUnsynced().Plant(NodeSeams.Correct).Log.Sync : LogFixture.Small.Sync });
        var steps = Steps.Value = [];
        DurableSteps.Observer = step => Steps.Value?.Add(step.Kind);

        LogFixture.Append(log, LogFixture.Entry(1), LogFixture.Entry(2));

        Assert.That(steps, Does.Contain(DurableStepKind.Written));
        Assert.That(steps.Contains(DurableStepKind.FileSynced), Is.EqualTo(!isUnsynced));
    }
}
