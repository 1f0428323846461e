using System.Runtime;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using System.Text.Json;

namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>The inside of a worker's process: a line of JSON in, a test, a line of JSON out. It stays warm from mutant to mutant.</summary>
/// <param name="tests">The files of the tests' assemblies.</param>
/// <param name="mutated">The file of the rewired assembly.</param>
internal sealed class TestHost(string[] tests, string mutated)
{
    /// <summary>The first argument of such a process.</summary>
    public const string Verb = "host";

    private readonly LoadedTests _warm = new(tests, mutated);
    private (int Mutant, LoadedTests? Tests) _own = (MutantSwitch.None, null);

    public void Serve(TextReader input, TextWriter output)
    {
        foreach (var packages in tests.Select(file => new AssemblyDependencyResolver(file)))
        {
            AssemblyLoadContext.Default.Resolving += (context, name) =>
                packages.ResolveAssemblyToPath(name) is { } file ? context.LoadFromAssemblyPath(file) : null;
            AssemblyLoadContext.Default.ResolvingUnmanagedDll += (_, name) =>
                packages.ResolveUnmanagedDllToPath(name) is { } file ? NativeLibrary.Load(file) : 0;
        }

        _warm.Initialize();
        var atLoad = MutantSwitch.Reached();
        while (input.ReadLine() is { } line)
        {
            var request = JsonSerializer.Deserialize<Request>(line)!;
            output.WriteLine(JsonSerializer.Serialize(request.Test is { } test ? Run(test, request) : new Reply(Ending.Passed) { Tests = _warm.List(), Reached = atLoad }));
        }
    }

    private Reply Run(TestName test, Request request)
    {
        var run = request.FromLoad ? () => OwnCopy(request.Mutant).Prepare(test)() : _warm.Prepare(test);
        MutantSwitch.Forget();
        MutantSwitch.Set(request.Mutant, request.Steps);
        var (used, compiling) = (Environment.CpuUsage.TotalTime, JitInfo.GetCompilationTime());
        var failure = run();
        var lasted = Environment.CpuUsage.TotalTime - used;
        var (left, wasCutOff) = (MutantSwitch.StepsLeft, MutantSwitch.WasCutOff);
        MutantSwitch.Set();

        // The compiler's time is by the clock, and on a busy machine more than it has used.
        var seconds = Math.Max((lasted - (JitInfo.GetCompilationTime() - compiling)).TotalSeconds, lasted.TotalSeconds / 4);
        var reply = new Reply(wasCutOff ? Ending.CutOff : failure is null ? Ending.Passed : Ending.Failed, request.Steps - left, seconds);
        return request.Covers ? reply with { Reached = MutantSwitch.Reached(), Message = failure } : reply;
    }

    /// <summary>Copies go with the process: code that can be unloaded takes far longer to compile.</summary>
    private LoadedTests OwnCopy(int mutant)
    {
        if (_own.Mutant != mutant)
            _own = (mutant, new LoadedTests(tests, mutated));
        return _own.Tests!;
    }
}
