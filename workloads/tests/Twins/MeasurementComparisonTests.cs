using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

internal sealed class MeasurementComparisonTests
{
    private const MeasurementKind Sizes = MeasurementKind.RowSizes, Calls = MeasurementKind.RotationCalls;

    private static readonly TwinReport Empty = new("base", "candidate", 1) { AllowsChanges = true };

    [TestCase(Sizes, 0, 30, true)]
    [TestCase(Sizes, 30, 60, false)]
    [TestCase(Sizes, 30, 0, false)]
    [TestCase(Calls, 0, 14, true)]
    [TestCase(Calls, 14, 28, true)]
    [TestCase(Calls, 14, 15, false)]
    public async Task Only_a_clearly_worse_figure_fails(MeasurementKind kind, int old, int now, bool fails)
    {
        var report = await CompareAsync([Create(kind, now)], [Create(kind, old)]);

        Assert.That(report.Differences.Count(report.Fails), Is.EqualTo(fails ? 1 : 0));
        Assert.That(report.Measurements.Single().Excess, Is.EqualTo(now));
    }

    [Test]
    public async Task A_base_that_only_began_to_compress_late_fails_nothing()
    {
        var report = await CompareAsync([Create(Sizes, 30)], [Create(Sizes, 0), Create(Sizes, 30)]);

        Assert.That(report.Differences, Is.Empty);
        Assert.That(report.Doubts, Is.Empty);
    }

    [Test]
    public async Task One_good_figure_does_not_clear_a_worse_one_that_recurs()
    {
        var report = await CompareAsync([Create(Calls, 14), Create(Calls, 0), Create(Calls, 14)], [Create(Calls, 0)]);

        Assert.That(report.Differences.Count(report.Fails), Is.EqualTo(1));
    }

    [Test]
    public async Task A_worse_figure_that_is_seen_only_twice_is_a_doubt()
    {
        var report = await CompareAsync([Create(Calls, 14), Create(Calls, 14), Create(Calls, 0)], [Create(Calls, 0)]);

        Assert.That(report.Differences, Is.Empty);
        Assert.That(report.Doubts.Single(), Does.Contain("worse than on the base in 2 of "));
    }

    [TestCase(true, 0)]
    [TestCase(false, 1)]
    public async Task A_measurement_that_breaks_off_is_a_doubt_unless_it_does_on_the_base(bool isShared, int doubts)
    {
        var broken = new Measurement(Calls) { Failure = "the node exited" };
        var old = isShared ? broken : Create(Calls, 14);

        Assert.That((await CompareAsync([broken], [old])).Doubts, Has.Length.EqualTo(doubts));
    }

    [Test]
    public async Task The_base_is_not_measured_for_a_clean_or_a_stored_figure()
    {
        using var folder = TemporaryFolder.Create("measure");
        var stored = new StoredAnswers();
        await CompareAsync([Create(Calls, 14)], [Create(Calls, 14)], stored);
        Assert.That(stored.TryWrite($"{folder.Path}/base"), Is.True);

        var again = await CompareAsync([Create(Calls, 14)], [], StoredAnswers.Read($"{folder.Path}/base"));

        Assert.That(again.Measurements, Is.EqualTo([Create(Calls, 14)]));
        Assert.That((await CompareAsync([Create(Calls, 0)], [])).Measurements, Is.EqualTo([Create(Calls, 0)]));
    }

    [Test]
    public async Task A_worse_figure_is_stored_and_can_be_reproduced_and_approved_until_it_is_gone()
    {
        using var folder = TemporaryFolder.Create("measure");
        var report = await CompareAsync([Create(Calls, 14)], [Create(Calls, 0)]);
        report.Write(folder.Path);
        var (read, worse) = (TwinReport.Read(folder.Path)!, report.Differences.Single());
        var approved = new ApprovedChanges("approved.txt", worse.Approval!);

        Assert.That((read.Verdict, read.Measurements.Single()), Is.EqualTo((Verdict.Invalid, Create(Calls, 14))));
        Assert.That(RequestFile.Parse(worse.Reproduction!, "file").Rows[^1].Right, Has.One.Contains("\"at-most\":7"));
        Assert.That(approved.ApplyTo(read).Differences.Single().IsApproved, Is.True);
        var repaired = await CompareAsync([Create(Calls, 0)], [], approvals: approved);
        Assert.That(ApprovedChanges.HasExpired(approved.Lines.Single(), repaired), Is.True);
    }

    private static Measurement Create(MeasurementKind kind, int excess) => new(kind) { Low = 3, High = 3 + excess };

    /// <summary>Each build gives its figures in turn, and then repeats the last. Without any, it throws.</summary>
    private static Task<TwinReport> CompareAsync(
        Measurement[] now, Measurement[] old, IStoredOutcomes? stored = null, ApprovedChanges? approvals = null)
    {
        return new MeasurementComparison(Serve(new(now)), Serve(new(old)), stored)
            .RunAsync(Empty, approvals?.Lines ?? []);

        static Func<Task<ImmutableArray<Measurement>>> Serve(Queue<Measurement> figures) =>
            () => Task.FromResult<ImmutableArray<Measurement>>(
                [figures.Count > 1 ? figures.Dequeue() : figures.Peek()]);
    }
}
