using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Tools.Sensitivity;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Sensitivity;

internal sealed class MatrixTests
{
    private static readonly PlantedDefect Defect = new("stale", "D-184", "rollout-quiet", "linearizable", "Reads are stale.");

    /// <summary>Thirteen, so that the last is none of the gravest.</summary>
    private static readonly ImmutableArray<PlantedDefect> Known = [.. Enumerable.Range(0, 12).Select(number => Defect with { Name = $"grave-{number}" }), Defect];

    [TestCase(10, true)]
    [TestCase(9, true)]
    [TestCase(8, false)]
    public void A_defect_must_be_detected_in_nine_of_ten_runs(int found, bool holds)
    {
        Assert.That(Of(Defect, found, of: 10).Holds, Is.EqualTo(holds));
        Assert.That(Of(Defect, found, of: 10).Missed, Is.EqualTo(holds ? "" : "stale"));
    }

    [TestCase(19, true)]
    [TestCase(18, false)]
    public void A_critical_defect_must_be_detected_in_nineteen_of_twenty_runs(int found, bool holds) => Assert.That(Of(Known[0], found, of: 20).Holds, Is.EqualTo(holds));

    [Test]
    public void A_defect_detected_only_by_another_checker_counts_as_missed() => Assert.That(new Matrix(Known, [Outcome(Defect, Verdict.Invalid, "durable")]).Holds, Is.False);

    [TestCase(Verdict.Valid, true)]
    [TestCase(Verdict.Unknown, true)]
    [TestCase(Verdict.Invalid, false)]
    public void A_false_alarm_on_a_correct_node_fails_the_matrix(Verdict verdict, bool holds)
    {
        var matrix = new Matrix(Known, [Outcome(null, verdict)]);

        Assert.That((matrix.Holds, matrix.FalsePositives), Is.EqualTo((holds, holds ? "" : "rollout-quiet")));
    }

    [Test]
    public void The_table_shows_the_checkers_detection_rate_and_time_for_each_defect()
    {
        using var table = new StringWriter();
        Of(Defect, found: 2, of: 3).Write(table);

        Assert.That(table.ToString(), Does.Contain("| stale | D-184 | rollout-quiet | linearizable | 2 of 3 | linearizable 2, durable 1 | 12 s | **missed** |"));
    }

    [TestCase(Verdict.Valid, "")]
    [TestCase(Verdict.Unknown, "rollout-quiet")]
    public void A_correct_node_with_only_unknown_verdicts_leaves_the_matrix_undecided(Verdict second, string undecided)
    {
        var matrix = new Matrix(Known, [Outcome(null, Verdict.Unknown), Outcome(null, second)]);

        Assert.That((matrix.Undecided, matrix.IsDecided), Is.EqualTo((undecided, second == Verdict.Valid)));
    }

    [Test]
    public void An_empty_matrix_is_undecided() => Assert.That(new Matrix(Known, []).IsDecided, Is.False);

    [Test]
    public void The_times_of_all_runs_with_a_defect_are_summed_up()
    {
        var found = Outcome(Defect, Verdict.Invalid, "linearizable");
        var slow = Outcome(Known[0], Verdict.Valid) with { Lasted = TimeSpan.FromSeconds(40) };
        using var table = new StringWriter();

        new Matrix(Known, [found, slow, found with { Lasted = TimeSpan.FromSeconds(3) }, Outcome(null, Verdict.Valid) with { Lasted = TimeSpan.FromSeconds(99) }]).Write(table);

        Assert.That(table.ToString(), Does.Contain("2 of 3 runs").And.Contain("median 12 s, maximum 40 s (grave-0)"));
    }

    private static Matrix Of(PlantedDefect defect, int found, int of) =>
        new(Known, Enumerable.Range(0, of).Select(run => Outcome(defect, Verdict.Invalid, run < found ? "linearizable" : "durable")));

    private static TrialOutcome Outcome(PlantedDefect? defect, Verdict verdict, params ImmutableArray<string> alarms) =>
        new(new Trial(ScenarioCatalogue.All[0], defect, 1), verdict, alarms, TimeSpan.FromSeconds(12));
}
