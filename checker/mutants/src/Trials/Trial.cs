using Elastickv.Jepsen.Mutants.Planting;
using Elastickv.Jepsen.Mutants.Workers;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>Tries tests on one mutant until one notices it or patience ends. What is not tried can only lower the score.</summary>
/// <param name="order">Which tests, in which order.</param>
/// <param name="patience">Processor seconds for a mutant. A long test runs only for a quarter of that: random comparisons that fail mostly fail early.</param>
internal sealed class Trial(TestOrder order, double patience)
{
    /// <summary>A test is taken for endless after so many times its own steps or time, and what is spared on top.</summary>
    private const int Endless = 20;

    private const long SpareSteps = 20_000_000;
    private const double SpareSeconds = 5;

    /// <param name="lastBy">The test that noticed it the last time: it runs first, whatever it takes.</param>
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
                var steps = isPart ? (long)(test.Steps * Math.Min(share, 1)) : (test.Steps * Endless) + SpareSteps;
                var request = new Request(test.Name, mutant.Number, steps) { FromLoad = fromLoad, Seconds = (test.Seconds * Endless) + SpareSeconds };
                var reply = worker.Ask(request);
                spent += reply.Seconds;
                if (reply.Ending == Ending.Passed || (reply.Ending == Ending.CutOff && isPart) || !IsTheMutantsDoing(worker, request, reply))
                    continue;
                order.Learn(mutant, test.Name.FullName);
                return new Outcome(mutant.Id, reply.Ending == Ending.Failed ? Fate.Killed : Fate.Timeout, test.Name.FullName);
            }
        }

        return new Outcome(mutant.Id, fate);
    }

    /// <summary>
    /// Without the mutant the test must get well past that point, and with it fail again. If it fails without, something was left behind in the process, and each run gets a new one.
    /// A process that ended has told no steps.
    /// </summary>
    private static bool IsTheMutantsDoing(IWorker worker, Request request, Reply reply)
    {
        var control = request with { Mutant = MutantSwitch.None, FromLoad = false, Steps = reply.Steps == 0 ? request.Steps : (2 * reply.Steps) + (SpareSteps / Endless) };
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
