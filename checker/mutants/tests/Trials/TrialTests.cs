using System.Text.RegularExpressions;
using Elastickv.Jepsen.Mutants.Planting;
using Elastickv.Jepsen.Mutants.Trials;
using Elastickv.Jepsen.Mutants.Workers;

namespace Elastickv.Jepsen.Mutants.Tests.Trials;

public sealed class TrialTests
{
    private static readonly Mutant Mutant = new(1, "00000001", "One.cs", 1, "a", "b");

    [TestCase(0.1, false, "Timeout")]
    [TestCase(0.1, true, "Survived")]
    [TestCase(9, false, "Survived")]
    public void A_test_with_a_reduced_step_budget_is_not_treated_as_an_infinite_loop(double seconds, bool isCutOff, string fate) =>
        Assert.That(Try(request => new Reply(request.Mutant == 1 ? Ending.CutOff : Ending.Passed), lastBy: null, Test("long", seconds) with { IsCutOff = isCutOff }).Fate.ToString(), Is.EqualTo(fate));

    [Test]
    public void A_test_that_also_fails_without_the_mutant_does_not_kill_it() => Assert.That(Try(_ => new Reply(Ending.Failed), lastBy: null, Test("broken", 0.1)).IsNoticed, Is.False);

    [Test]
    public void A_test_that_also_hangs_without_the_mutant_does_not_kill_it() => Assert.That(Try(_ => new Reply(Ending.CutOff), lastBy: null, Test("endless", 0.1)).IsNoticed, Is.False);

    [Test]
    public void A_flaky_failure_does_not_kill_the_mutant()
    {
        var runs = 0;

        Assert.That(Try(_ => new Reply(runs++ == 0 ? Ending.Failed : Ending.Passed), lastBy: null, Test("flaky", 0.1)).IsNoticed, Is.False);
    }

    [Test]
    public void A_test_that_passes_only_once_per_process_does_not_kill_the_mutant()
    {
        var runs = 1;
        var worker = new Scripted(_ => new Reply(runs++ == 0 ? Ending.Passed : Ending.Failed), reset: () => runs = 0);

        Assert.That(TrialOf(Test("once", 0.1)).Run(worker, Mutant, lastBy: null).IsNoticed, Is.False);
    }

    [TestCase(null, null)]
    [TestCase("slow", "slow")]
    public void The_time_budget_skips_the_slowest_test_unless_it_killed_the_mutant_last_time(string? lastBy, string? by)
    {
        static Reply Answer(Request request) => new(request is { Mutant: 1, Test.FullName: "slow" } ? Ending.Failed : Ending.Passed, Seconds: 0.5);

        Assert.That(Try(Answer, lastBy, Test("slow", 3), Test("quick", 0.1), Test("quicker", 0.01)).By, Is.EqualTo(by));
    }

    [Test]
    public void No_mutant_is_tried_while_a_test_fails()
    {
        var crew = new Crew([new Scripted(_ => new Reply(Ending.Failed) { Tests = [Test("broken", 0).Name], Message = "why" })], TextWriter.Null);

        Assert.That(
            () => Coverage.Measure(crew, new Regex(Mutant.Replacement), patience: 1),
            Throws.TypeOf<InvalidDataException>().With.Message.Match(@"broken.*without a mutant.*why"));
    }

    private static CoveringTest Test(string name, double seconds) => new(new TestName("Tests", 0, name), 1000, seconds, [Mutant.Number]);

    private static Outcome Try(Func<Request, Reply> answer, string? lastBy, params CoveringTest[] tests) => TrialOf(tests).Run(new Scripted(answer), Mutant, lastBy);

    private static Trial TrialOf(params CoveringTest[] tests) => new(new TestOrder(new Coverage(tests, []), [Mutant]), patience: 1);

    private sealed class Scripted(Func<Request, Reply> answer, Action? reset = null) : IWorker
    {
        public Reply Ask(Request request) => answer(request);

        public void Reset() => reset?.Invoke();
    }
}
