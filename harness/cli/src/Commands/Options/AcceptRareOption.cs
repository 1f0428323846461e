using System.CommandLine;

namespace Elastickv.Jepsen.Cli.Commands.Options;

internal sealed class AcceptRareOption : Option<bool>
{
    public AcceptRareOption()
        : base("--accept-rare")
    {
        Description = "With --accept-known, a single new violation of consistency is only a warning if the run met an "
            + "open bug's trigger and two repeats do not show it.";
    }
}
