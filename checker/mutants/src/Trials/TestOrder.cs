using System.Collections.Concurrent;
using Elastickv.Jepsen.Mutants.Planting;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>Which tests are tried on a mutant, the most promising for their time first. It learns from every mutant that is noticed.</summary>
internal sealed class TestOrder(Coverage coverage, IEnumerable<Mutant> mutants)
{
    /// <summary>What it takes to ask a worker at all.</summary>
    private const double Overhead = 0.001;

    private readonly ILookup<int, CoveringTest> _reaching = coverage.Tests.SelectMany(test => test.Reached, (test, mutant) => (test, mutant)).ToLookup(pair => pair.mutant, pair => pair.test);
    private readonly ILookup<string, int> _inFile = mutants.ToLookup(mutant => mutant.File, mutant => mutant.Number);
    private readonly ConcurrentDictionary<(string File, string Method), int> _noticed = [];

    public void Learn(Mutant mutant, string test) => _noticed.AddOrUpdate((mutant.File, MethodOf(test)), 1, (_, count) => count + 1);

    /// <summary>The tests that pass the mutant's place.</summary>
    /// <param name="first">The name of the test that noticed it the last time.</param>
    public IEnumerable<CoveringTest> Reaching(Mutant mutant, string? first) =>
        _reaching[mutant.Number].OrderBy(test => test.Name.FullName == first ? 0 : Price(test, mutant));

    /// <summary>
    /// None unless a static constructor reaches the mutant; then all, for nobody knows who reads the field.
    /// Those of its folder are the likeliest.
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

    /// <summary>Tests mirror the folders and the names of the source, so one whose name has more of the file's path is likelier to look closely.</summary>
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
