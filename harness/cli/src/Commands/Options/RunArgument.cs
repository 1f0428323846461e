using System.CommandLine;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The folder that a command reads: by default, the last run or campaign.</summary>
internal sealed class RunArgument : Argument<string>
{
    public RunArgument(string description)
        : base("directory")
    {
        Description = description;
        DefaultValueFactory = _ => Latest;
        Validators.Add(given =>
        {
            if (given.Tokens is [{ Value: "" }])
                given.AddError("Name the folder of a run or a campaign.");
            else if (given.Tokens is [{ Value: ['-', '-', ..] word }] && !Directory.Exists(word))
                given.AddError($"{word} is neither an option nor a folder.");
        });
    }

    public static string Latest => $"{StoreLocation.Default}/latest";
}
