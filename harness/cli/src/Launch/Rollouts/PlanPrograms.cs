using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Finds the programs that a plan starts, among those that the user allows.</summary>
internal static class PlanPrograms
{
    public const string Flag = "--allow-program";

    /// <summary>The path of each program of a plan, by its name.</summary>
    /// <exception cref="BadInputException">One is not allowed, or cannot be started.</exception>
    public static ImmutableSortedDictionary<string, string> Locate(Plan plan, RunSubject subject) => plan.Steps
        .OfType<ProgramStep>().Select(step => step.Program).Distinct(StringComparer.Ordinal)
        .ToImmutableSortedDictionary(name => name, name => Locate(name, subject.Programs), StringComparer.Ordinal);

    private static string Locate(string name, ImmutableArray<string> allowed) =>
        allowed.RemoveAll(path => Path.GetFileName(path) != name) switch
        {
            [] => throw new BadInputException($"the plan starts the program {name}, which is not allowed: if you trust "
                + $"the plan, add {Flag} FOLDER/{name}, or list that path under \"allow-program\" in jepsen.json."),
            [var path] when File.Exists(path) && File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute) => path,
            [var path] =>
                throw new BadInputException(
                    $"{Flag} {path} is not an executable file: build it, or run chmod +x on it."),
            _ => throw new BadInputException($"{Flag} names several programs called {name}: rename one."),
        };
}
