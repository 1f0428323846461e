using System.CommandLine;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>completion SHELL</c>: a script that completes commands and options.</summary>
internal static class CompletionCommand
{
    public static Command Create()
    {
        var shell = new Argument<string>("shell") { Description = "The only supported shell is bash." };
        shell.AcceptOnlyFromAmong("bash");
        var summary = "Print a script that completes commands and options. Source it in ~/.bashrc.";
        var command = new Command("completion", summary) { shell };
        command.SetAction(parsed =>
            parsed.InvocationConfiguration.Output.WriteLine(Format(parsed.RootCommandResult.Command)));
        return command;
    }

    private static string Format(Command root)
    {
        var cases = root.Subcommands.Select(command => $"        {command.Name}) words='{ListWords(command)}' ;;");
        return $$"""
            _elastickv_jepsen() {
                local words='{{ListWords(root)}}' word=${COMP_WORDS[COMP_CWORD]}
                [[ $COMP_CWORD == 1 || -n $word ]] || return 0
                [[ $COMP_CWORD == 1 ]] || case ${COMP_WORDS[1]} in
            {{string.Join('\n', cases)}}
                esac
                COMPREPLY=($(compgen -W "$words" -- "$word"))
            }
            complete -o default -F _elastickv_jepsen elastickv-jepsen
            """;
    }

    private static string ListWords(Command command) => string.Join(
        ' ',
        command.Subcommands.Concat<Symbol>(command.Options).Where(word => !word.Hidden).Select(word => word.Name));
}
