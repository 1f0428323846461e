using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Elastickv.Jepsen.Cli.Commands.Help;

/// <summary>
/// The help action: prints short help for everyday commands, and otherwise full help with any
/// <see cref="DetailedCommand"/> text.
/// </summary>
internal sealed class DetailedHelp(SynchronousCommandLineAction usual) : SynchronousCommandLineAction
{
    /// <summary>Replaces the root's help action and adds <c>--help-all</c>.</summary>
    public static void Install(RootCommand root)
    {
        foreach (var help in root.Options.OfType<HelpOption>())
        {
            help.Aliases.Add(EverydayHelp.AllOption);
            help.Action = new DetailedHelp((SynchronousCommandLineAction)help.Action!);
        }
    }

    public override bool ClearsParseErrors => usual.ClearsParseErrors;

    public override int Invoke(ParseResult parseResult)
    {
        var showsAll = parseResult.Tokens.Any(token => token.Value == EverydayHelp.AllOption);
        if (parseResult.CommandResult.Command is RootCommand root)
        {
            parseResult.InvocationConfiguration.Output.WriteLine(string.Join('\n', RootHelp.Format(root, showsAll)));
            return 0;
        }

        var (command, code) = (parseResult.CommandResult.Command, 0);
        var isTop = command.Parents.All(parent => parent is RootCommand);
        if (isTop && !showsAll && EverydayHelp.Options.TryGetValue(command.Name, out var names))
        {
            parseResult.InvocationConfiguration.Output.WriteLine(
                string.Join('\n', CommandHelp.FormatEveryday(command, names)));
            return 0;
        }

        if (isTop && command.Options.Count >= CommandHelp.ManyOptions)
            parseResult.InvocationConfiguration.Output.WriteLine($"{string.Join('\n', CommandHelp.Format(command))}\n");
        else
            code = usual.Invoke(parseResult);
        if (command is DetailedCommand { Details: var details })
            parseResult.InvocationConfiguration.Output.WriteLine(details);
        return code;
    }
}
