using System.CommandLine.Parsing;
using System.Globalization;
using System.Numerics;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

internal static class SecondsOption
{
    /// <summary>The name in help of a value that <see cref="ParseSeconds"/> reads.</summary>
    public const string HelpName = "seconds";

    /// <summary>The parser of an option that takes a number of seconds, or a time with units.</summary>
    public static T ParseSeconds<T>(ArgumentResult given)
        where T : struct, INumber<T>
    {
        var text = given.Tokens[^1].Value;
        if (Duration.TryParse(text) is { } time)
            return T.CreateSaturating(time.TotalSeconds);
        if (!T.TryParse(text, CultureInfo.InvariantCulture, out var seconds))
            given.AddError($"{text} is not a time.");
        return seconds;
    }
}
