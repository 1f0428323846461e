using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>The usual help, and below it the details of a <see cref="DetailedCommand"/>.</summary>
internal sealed class DetailedHelp(SynchronousCommandLineAction usual) : SynchronousCommandLineAction
{
    /// <summary>Lets <c>--help</c> of every command below a root show its details.</summary>
    public static void Install(RootCommand root)
    {
        foreach (var help in root.Options.OfType<HelpOption>())
            help.Action = new DetailedHelp((SynchronousCommandLineAction)help.Action!);
    }

    /// <summary>Help is given whatever else is missing.</summary>
    public override bool ClearsParseErrors => usual.ClearsParseErrors;

    public override int Invoke(ParseResult parseResult)
    {
        if (parseResult.CommandResult.Command is RootCommand root)
        {
            parseResult.InvocationConfiguration.Output.WriteLine(string.Join('\n', RootHelp.Format(root)));
            return 0;
        }

        var (command, code) = (parseResult.CommandResult.Command, 0);
        if (command.Options.Count >= CommandHelp.ManyOptions && command.Parents.All(parent => parent is RootCommand))
            parseResult.InvocationConfiguration.Output.WriteLine($"{string.Join('\n', CommandHelp.Format(command))}\n");
        else
            code = usual.Invoke(parseResult);
        if (command is DetailedCommand { Details: var details })
            parseResult.InvocationConfiguration.Output.WriteLine(details);
        return code;
    }
}
