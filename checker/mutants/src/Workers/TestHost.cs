using System.Runtime;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using System.Text.Json;

namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>
/// The main loop of a worker process, which reads requests as JSON lines, runs the tests and writes the replies. The
/// process is reused across mutants.
/// </summary>
/// <param name="tests">The files of the tests' assemblies.</param>
/// <param name="mutated">The file of the rewired assembly.</param>
internal sealed class TestHost(string[] tests, string mutated)
{
    /// <summary>The command-line argument that starts the program as a test host.</summary>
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

        // JIT time is wall-clock time, so on a busy machine it exceeds the CPU time used.
        var seconds = Math.Max((lasted - (JitInfo.GetCompilationTime() - compiling)).TotalSeconds, lasted.TotalSeconds / 4);
        var reply = new Reply(wasCutOff ? Ending.CutOff : failure is null ? Ending.Passed : Ending.Failed, request.Steps - left, seconds);
        return request.Covers ? reply with { Reached = MutantSwitch.Reached(), Message = failure } : reply;
    }

    /// <summary>
    /// Returns a separate copy of the code for a mutant. Copies are never unloaded, because collectible code takes far
    /// longer to compile.
    /// </summary>
    private LoadedTests OwnCopy(int mutant)
    {
        if (_own.Mutant != mutant)
            _own = (mutant, new LoadedTests(tests, mutated));
        return _own.Tests!;
    }
}
