using System.CommandLine;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The <c>--timeout</c> and <c>--memory</c> options shared by <c>check</c> and <c>audit</c>.</summary>
/// <param name="defaultSeconds">The timeout without the option; null for none.</param>
/// <param name="defaultMegabytes">The memory limit without the option; null for none.</param>
internal sealed class LimitOptions(double? defaultSeconds, int? defaultMegabytes)
{
    private const int MaxSeconds = 86_400;
    private const int MaxMegabytes = 1 << 20;

    /// <summary>The smallest limit that leaves room for the .NET runtime.</summary>
    private const int MinMegabytes = 64;

    public Option<double?> Timeout { get; } = new("--timeout")
    {
        Description = "Time limit in seconds for reading and checking; the verdict is unknown if it is exceeded.",
        DefaultValueFactory = defaultSeconds is null ? null : _ => defaultSeconds,
        CustomParser = given => SecondsOption.ParseSeconds<double>(given),
        HelpName = SecondsOption.HelpName,
    };

    public Option<int?> Memory { get; } = new("--memory")
    {
        Description = "Memory limit in megabytes; the verdict is unknown if it is exceeded.",
        DefaultValueFactory = defaultMegabytes is null ? null : _ => defaultMegabytes,
    };

    /// <exception cref="BadInputException">It is out of range.</exception>
    public TimeSpan? ReadTimeout(ParseResult parsed) => parsed.GetValue(Timeout) is { } seconds ? ReadTimeout(seconds) : null;

    /// <summary>Returns the limit in bytes, or null for none.</summary>
    /// <exception cref="BadInputException">It is out of range.</exception>
    public long? ReadMemory(ParseResult parsed) => parsed.GetValue(Memory) is { } megabytes ? ReadMemory(megabytes) : null;

    private static TimeSpan ReadTimeout(double seconds) => seconds is > 0 and <= MaxSeconds
        ? TimeSpan.FromSeconds(seconds)
        : throw new BadInputException($"--timeout is {seconds}; it must be more than 0 and at most {MaxSeconds} seconds.");

    private static long ReadMemory(int megabytes) => megabytes is >= MinMegabytes and <= MaxMegabytes
        ? (long)megabytes << 20
        : throw new BadInputException($"--memory is {megabytes}; it must be from {MinMegabytes} to {MaxMegabytes} megabytes.");
}
