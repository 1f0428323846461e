using System.CommandLine;
using Elastickv.Jepsen.Cli.Launch.Rollouts;

namespace Elastickv.Jepsen.Cli.Tests;

/// <summary>Node setups, made from the options that a user would type.</summary>
internal static class SetupSample
{
    public static Overrides Of(params string[] arguments)
    {
        var (options, command) = (new NodeSetupOptions(), new Command("test"));
        foreach (var option in options.All)
            command.Add(option);
        var parsed = command.Parse(arguments);
        Assert.That(parsed.Errors, Is.Empty);
        return options.Read(parsed);
    }
}
