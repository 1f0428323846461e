using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.Rollouts;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The <c>--allow-program</c> option: the allowlist of executables that a plan may start.</summary>
internal sealed class ProgramOption : Option<string[]>
{
    public ProgramOption()
        : base(PlanPrograms.Flag)
    {
        Description = "An executable that a scenario's \"program\" steps may start, by its file name. Can be repeated.";
        HelpName = "file";
        Arity = ArgumentArity.OneOrMore;
    }

    public RunSubject AddTo(RunSubject subject, ParseResult parsed)
    {
        var paths = (parsed.GetValue(this) ?? []).Select(path => Path.GetFullPath(path, Environment.CurrentDirectory));
        return subject with { Programs = [.. paths.Distinct(StringComparer.Ordinal)] };
    }
}
