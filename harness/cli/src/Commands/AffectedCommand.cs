using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>affected BASE</c>: lists the changed files for which a pull request must be tested.</summary>
internal static class AffectedCommand
{
    private const string Summary = "List the tracked files that have changed since a revision, and that need a pull "
        + "request's tests. If it prints nothing, they can be skipped.";

    public static Command Create()
    {
        var revision = new Argument<string>("base") { Description = "The base, such as origin/main." };
        var paths = new Option<string[]>("--pull-request-paths")
        {
            Description = "A Git pathspec, such as *encrypt* or :!*.md. Repeatable. The project file, the paths that "
                + "it names and the workflow always count. [default: all but Markdown]",
            HelpName = "pathspec",
        };
        var command = new Command("affected", Summary) { revision, paths };
        command.SetAction(async (parsed, stop) =>
        {
            var watched = new WatchedPaths(ProjectOptions.FindSource(parsed), parsed.GetValue(paths) ?? []);
            var streams = parsed.InvocationConfiguration;
            foreach (var path in await watched.ListUnmatchedAsync(stop))
                streams.Error.WriteLine(ErrorLine.Of($"Warning: {path} of pull-request-paths matches no file."));
            foreach (var file in await watched.ListChangedAsync(parsed.GetRequiredValue(revision), stop))
                streams.Output.WriteLine(ErrorLine.Of(file));
            return ExitCode.Valid;
        });
        return command;
    }
}
