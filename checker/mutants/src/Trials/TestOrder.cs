using System.Collections.Concurrent;
using Elastickv.Jepsen.Mutants.Planting;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>
/// Orders the tests for a mutant by their estimated chance of killing it per second of run time. Each kill updates the
/// estimates.
/// </summary>
internal sealed class TestOrder(Coverage coverage, IEnumerable<Mutant> mutants)
{
    /// <summary>The fixed cost of a request to a worker, in seconds.</summary>
    private const double Overhead = 0.001;

    private readonly ILookup<int, CoveringTest> _reaching = coverage.Tests.SelectMany(test => test.Reached, (test, mutant) => (test, mutant)).ToLookup(pair => pair.mutant, pair => pair.test);
    private readonly ILookup<string, int> _inFile = mutants.ToLookup(mutant => mutant.File, mutant => mutant.Number);
    private readonly ConcurrentDictionary<(string File, string Method), int> _noticed = [];

    public void Learn(Mutant mutant, string test) => _noticed.AddOrUpdate((mutant.File, MethodOf(test)), 1, (_, count) => count + 1);

    /// <summary>Returns the tests that cover a mutant, the most promising first.</summary>
    /// <param name="first">The test that last killed the mutant, which is put first.</param>
    public IEnumerable<CoveringTest> Reaching(Mutant mutant, string? first) =>
        _reaching[mutant.Number].OrderBy(test => test.Name.FullName == first ? 0 : Price(test, mutant));

    /// <summary>
    /// Returns all tests, the most promising first, if a static constructor reaches the mutant, because any test may
    /// read the affected field. Otherwise returns none.
    /// </summary>
    public IEnumerable<CoveringTest> AtLoad(Mutant mutant, string? first)
    {
        if (!coverage.AtLoad.Contains(mutant.Number))
            return [];
        var near = _inFile[mutant.File].SelectMany(other => _reaching[other]).ToHashSet(ReferenceEqualityComparer.Instance);

        // Each class is loaded and compiled again for such a mutant, which takes longer than most tests.
        return coverage.Tests.OrderByDescending(test => test.Name.FullName == first)
            .ThenByDescending(test => _noticed.ContainsKey((mutant.File, MethodOf(test.Name.FullName))))
            .ThenByDescending(test => CountSharedNames(test, mutant))
            .ThenBy(test => Price(test, mutant) * (near.Contains(test) ? 1 : 10));
    }

    /// <summary>
    /// Returns the cost by which tests are ordered: a test's run time. The cost is lowered if the test killed other
    /// mutants in the same file, or if its fixture's name resembles the file's path.
    /// </summary>
    private double Price(CoveringTest test, Mutant mutant)
    {
        var shared = CountSharedNames(test, mutant);
        return (test.Seconds + Overhead) / Math.Pow(4, shared) / (1 + (3 * Math.Sqrt(_noticed.GetValueOrDefault((mutant.File, MethodOf(test.Name.FullName))))));
    }

    private static int CountSharedNames(CoveringTest test, Mutant mutant) =>
        Path.ChangeExtension(mutant.File, extension: null).Split('/')
            .Count(part => test.Name.Fixture.Contains("." + part, StringComparison.Ordinal));

    private static string MethodOf(string test) => test.Split('(', 2)[0];
}
