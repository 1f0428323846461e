using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using NUnit;
using NUnit.Framework.Api;
using NUnit.Framework.Interfaces;
using NUnit.Framework.Internal;

namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>
/// A load context that gives the tests and the mutated code their own static fields. Each NUnit fixture is loaded on
/// first use.
/// </summary>
/// <param name="tests">The files of the tests' assemblies.</param>
/// <param name="mutated">The path of the rewired assembly, which has the original's file name.</param>
internal sealed class LoadedTests(string[] tests, string mutated) : AssemblyLoadContext
{
    private readonly Dictionary<string, (NUnitTestAssemblyRunner Runner, List<ITest> Cases)> _fixtures = [];

    private readonly List<string> _own =
    [
        mutated,
        .. tests,
        .. tests.SelectMany(file => Directory.GetFiles(Path.GetDirectoryName(file)!, "*lastickv*.dll"))
            .Where(file => Path.GetFileName(file) != Path.GetFileName(typeof(MutantSwitch).Assembly.Location)),
    ];

    /// <summary>
    /// Runs every static constructor of the mutated code, so that a mutant activated later cannot affect static
    /// initialization.
    /// </summary>
    public void Initialize()
    {
        foreach (var type in Named(mutated).GetTypes().Where(type => !type.ContainsGenericParameters))
            RuntimeHelpers.RunClassConstructor(type.TypeHandle);
    }

    public TestName[] List() =>
    [
        .. from file in tests
           from fixture in Cases(Runner(file, []).LoadedTest!).GroupBy(test => test.ClassName!)
           from test in fixture.Index()
           select new TestName(fixture.Key, test.Index, test.Item.FullName) { Assembly = file },
    ];

    /// <summary>
    /// Loads a test's fixture and returns a function that runs the test. The function returns the failure message, or
    /// null.
    /// </summary>
    public Func<string?> Prepare(TestName name)
    {
        if (!_fixtures.TryGetValue(name.Fixture, out var fixture))
        {
            var runner = Runner(name.Assembly, [name.Fixture]);
            _fixtures[name.Fixture] = fixture = (runner, [.. Cases(runner.LoadedTest!).Where(test => test.ClassName == name.Fixture)]);
        }

        return () => fixture.Cases.ElementAtOrDefault(name.Place) is { } test
            ? Failure(fixture.Runner.Run(TestListener.NULL, TestFilter.FromXml(new TNode("id", test.Id))))
            : null;
    }

    /// <summary>Loads the suite's own assemblies into this context, so that they call the mutated code.</summary>
    protected override Assembly? Load(AssemblyName assemblyName) =>
        _own.Find(file => Path.GetFileNameWithoutExtension(file) == assemblyName.Name) is { } own
            ? LoadFromAssemblyPath(own)
            : null;

    private Assembly Named(string file) => LoadFromAssemblyName(new AssemblyName(Path.GetFileNameWithoutExtension(file)));

    private NUnitTestAssemblyRunner Runner(string file, List<string> fixtures)
    {
        var runner = new NUnitTestAssemblyRunner(new DefaultTestAssemblyBuilder());
        runner.Load(Named(file), new Dictionary<string, object>
        {
            [FrameworkPackageSettings.LOAD] = fixtures,
            [FrameworkPackageSettings.RunOnMainThread] = true,
            [FrameworkPackageSettings.SynchronousEvents] = true,
            [FrameworkPackageSettings.RandomSeed] = 1,
            [FrameworkPackageSettings.WorkDirectory] = Path.GetTempPath(),
        });
        return runner;
    }

    private static IEnumerable<ITest> Cases(ITest test) => test.RunState == RunState.Explicit ? [] : test.IsSuite ? test.Tests.SelectMany(Cases) : [test];

    private static string? Failure(ITestResult result) =>
        result.ResultState.Status == TestStatus.Failed ? result.Children.Select(Failure).OfType<string>().FirstOrDefault(result.Message ?? "") : null;
}
