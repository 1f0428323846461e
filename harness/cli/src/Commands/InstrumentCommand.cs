using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Instrumenting;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary>
/// <c>instrument</c>: builds a Go node with a hook before each statement, for coverage, delays and kills.
/// </summary>
internal static class InstrumentCommand
{
    private const string Summary = "Build a Go node with a point before every statement, at which the suite can kill "
        + "or delay it, and which tells whether the statement was executed.";

    private const string Details = """
        It runs go build, or your own command, and adds the points to its overlay. The checkout does not change. Go 1.21
        or later must be on the PATH. Local modules get points too, but other dependencies and generated files do not.
        A file that does not compile with them is left out with a warning. The binary is for tests only. Other commands
        notice its points by themselves.

          elastickv-jepsen instrument --source ../elastickv --output elastickv-points -- -trimpath .
        """;

    public static DetailedCommand Create()
    {
        var arguments = new Argument<string[]>("go-arguments")
        {
            Description = "After --, the flags and the package for go build.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var target = new Option<string>("--output")
        {
            Description = "The binary to write.",
            HelpName = "file",
            Required = true,
        };
        var source = new Option<string>("--source")
        {
            Description = "The checkout of the node.",
            HelpName = "dir",
            DefaultValueFactory = _ => ".",
        };
        var skip = new Option<string>("--skip")
        {
            Description = "A regular expression for the paths of files that get no points.",
            HelpName = "pattern",
        };
        var line = new Option<string>("--build-command")
        {
            Description = "A shell command that stands for go build. It gets -o FILE and the arguments, and must pass "
                + "them on to the go on its PATH.",
            HelpName = "command",
            DefaultValueFactory = _ => GoBuild.PlainCommand,
        };
        var variables = new Option<string[]>("--go-env")
        {
            Description = "A variable for every call of Go, such as GOPROXY. Repeatable.",
            HelpName = "NAME=VALUE",
        };
        var tools = new Option<bool>("--tools")
        {
            Description = "Also builds the checkout's admin and snapshot tools beside the binary, without points.",
        };
        var command = new DetailedCommand("instrument", Summary, Details)
        {
            arguments, target, source, skip, line, variables, tools,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var output = parsed.InvocationConfiguration.Output;
            var build = new GoBuild(
                parsed.GetRequiredValue(source),
                parsed.GetRequiredValue(target),
                parsed.GetValue(skip) ?? "",
                parsed.GetValue(arguments) ?? [])
            {
                Command = parsed.GetRequiredValue(line),
                Variables = parsed.GetValue(variables) ?? [],
                HasTools = parsed.GetValue(tools),
            };
            await build.RunAsync(output, stop);
            output.WriteLine($"built {ErrorLine.Of(build.Output)}");
            return ExitCode.Valid;
        });
        return command;
    }
}
