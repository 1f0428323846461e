using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Cli.Rollouts;

/// <summary><c>--allow-program</c>: the only way in which a plan gets to start a program.</summary>
internal sealed class ProgramOption : Option<string[]>
{
    public const string Flag = "--allow-program";

    public ProgramOption()
        : base(Flag)
    {
        Description = "An executable that a scenario's \"program\" steps may start, by its file name. Can be repeated.";
        HelpName = "file";
        Arity = ArgumentArity.OneOrMore;
    }

    /// <summary>The path of each program of a plan, by its name.</summary>
    /// <exception cref="BadInputException">One is not allowed, or cannot be started.</exception>
    public static ImmutableSortedDictionary<string, string> Locate(Plan plan, RunSubject subject) => plan.Steps
        .OfType<ProgramStep>().Select(step => step.Program).Distinct(StringComparer.Ordinal)
        .ToImmutableSortedDictionary(name => name, name => Locate(name, subject.Programs), StringComparer.Ordinal);

    public RunSubject AddTo(RunSubject subject, ParseResult parsed)
    {
        var paths = (parsed.GetValue(this) ?? []).Select(path => Path.GetFullPath(path, Environment.CurrentDirectory));
        return subject with { Programs = [.. paths.Distinct(StringComparer.Ordinal)] };
    }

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
