using Elastickv.Jepsen.Mutants.Planting;
using Elastickv.Jepsen.Mutants.Workers;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>
/// Runs tests against one mutant until one kills it or the time budget ends. Skipped tests can only lower the score.
/// </summary>
/// <param name="patience">Processor seconds for a mutant. A long test runs only for a quarter of that: random comparisons that fail mostly fail early.</param>
internal sealed class Trial(TestOrder order, double patience)
{
    /// <summary>
    /// The multiple of a test's normal steps or time after which, plus a fixed margin, it counts as an infinite loop.
    /// </summary>
    private const int TimeoutFactor = 20;

    private const long SpareSteps = 20_000_000;
    private const double SpareSeconds = 5;

    /// <param name="lastBy">The test that last killed the mutant. It runs first, regardless of the time budget.</param>
    public Outcome Run(IWorker worker, Mutant mutant, string? lastBy)
    {
        var fate = Fate.NoCoverage;
        foreach (var (tests, fromLoad) in new[] { (order.Reaching(mutant, lastBy), false), (order.AtLoad(mutant, lastBy), true) })
        {
            var spent = 0.0;
            foreach (var test in tests.TakeWhile(_ => spent < patience))
            {
                fate = Fate.Survived;
                var share = test.Name.FullName == lastBy ? 1 : patience / 4 / test.Seconds;
                var isPart = share < 1 || test.IsCutOff;
                var steps = isPart ? (long)(test.Steps * Math.Min(share, 1)) : (test.Steps * TimeoutFactor) + SpareSteps;
                var request = new Request(test.Name, mutant.Number, steps) { FromLoad = fromLoad, Seconds = (test.Seconds * TimeoutFactor) + SpareSeconds };
                var reply = worker.Ask(request);
                spent += reply.Seconds;
                if (reply.Ending == Ending.Passed || (reply.Ending == Ending.CutOff && isPart) || !IsCausedByMutant(worker, request, reply))
                    continue;
                order.Learn(mutant, test.Name.FullName);
                return new Outcome(mutant.Id, reply.Ending == Ending.Failed ? Fate.Killed : Fate.Timeout, test.Name.FullName);
            }
        }

        return new Outcome(mutant.Id, fate);
    }

    /// <summary>
    /// Confirms that the mutant caused a test failure. Without the mutant, the test must get well past the failing
    /// step. With the mutant, it must fail again, unless it was cut off. If it fails even without the mutant, both runs
    /// are repeated in fresh processes. A crashed process reports zero steps.
    /// </summary>
    private static bool IsCausedByMutant(IWorker worker, Request request, Reply reply)
    {
        var control = request with { Mutant = MutantSwitch.None, FromLoad = false, Steps = reply.Steps == 0 ? request.Steps : (2 * reply.Steps) + (SpareSteps / TimeoutFactor) };
        if (Holds(worker.Ask(control)))
            return reply.Ending == Ending.CutOff || worker.Ask(request).Ending == reply.Ending;
        worker.Reset();
        return Alone(request).Ending == reply.Ending && Holds(Alone(control));

        bool Holds(Reply sound) => sound.Ending == Ending.Passed || (sound.Ending == Ending.CutOff && reply.Ending != Ending.CutOff);

        Reply Alone(Request one)
        {
            var answer = worker.Ask(one);
            worker.Reset();
            return answer;
        }
    }
}
