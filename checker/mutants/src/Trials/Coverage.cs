using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Mutants.Workers;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>The mapping from tests to the mutants that they cover.</summary>
/// <param name="Tests">The tests, none of which fails without a mutant.</param>
/// <param name="AtLoad">The numbers of the mutants that static constructors reach.</param>
internal sealed record Coverage(CoveringTest[] Tests, HashSet<int> AtLoad)
{
    /// <summary>
    /// A test's step limit during coverage measurement, per second of the time budget for one mutant. These steps take
    /// about half a second, longer than a test may run against a mutant.
    /// </summary>
    private const long MostSteps = 100_000_000;

    /// <summary>Measures coverage by running each test whose full name matches the filter.</summary>
    /// <exception cref="InvalidDataException">
    /// No test matches, or one fails and so would appear to kill every mutant.
    /// </exception>
    public static Coverage Measure(Crew crew, Regex filter, double patience)
    {
        var survey = crew.First.Ask(new Request(Test: null));
        var names = survey.Tests.Where(test => filter.IsMatch(test.FullName)).ToList();
        if (names.Count == 0)
            throw new InvalidDataException($"none of {survey.Tests.Length} tests has \"{filter}\" in its name: use part of a test's name, or no filter.");
        var replies = new ConcurrentDictionary<TestName, Reply>();
        var steps = (long)(MostSteps * Math.Max(1, patience));
        crew.Do("tests", names, (worker, name) => replies[name] = Ask(worker, new(name, Steps: steps) { Covers = true }));
        var failures = names.Where(name => replies[name].Ending is Ending.Failed or Ending.Hung)
            .Select(name => $"{name.FullName} fails without a mutant; fix that first: {replies[name].Message?.Trim()}")
            .ToList();
        return failures.Count == 0
            ? new Coverage(
                [
                    .. names.Select(name => new CoveringTest(
                        name,
                        replies[name].Steps,
                        replies[name].Seconds,
                        replies[name].Reached,
                        replies[name].Ending == Ending.CutOff)),
                ],
                [.. survey.Reached])
            : throw new InvalidDataException(string.Join('\n', failures));
    }

    /// <summary>
    /// Runs a test, and retries a failure in a new process, because an earlier aborted test may have left work running.
    /// </summary>
    private static Reply Ask(IWorker worker, Request request)
    {
        if (worker.Ask(request) is { Ending: not Ending.Failed } reply)
            return reply;
        worker.Reset();
        return worker.Ask(request);
    }
}
