using System.CommandLine;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Checks;

/// <summary><c>--timeout</c> and <c>--memory</c>, as <c>check</c> and <c>audit</c> have them.</summary>
/// <param name="defaultSeconds">The timeout without the option.</param>
/// <param name="defaultMegabytes">The memory limit without the option.</param>
internal sealed class LimitOptions(double defaultSeconds, int defaultMegabytes)
{
    private const int MaxSeconds = 86_400;
    private const int MaxMegabytes = 1 << 20;

    /// <summary>With less the runtime itself has no room.</summary>
    private const int LeastMegabytes = 64;

    public Option<double> Timeout { get; } = new("--timeout")
    {
        Description = "Seconds for reading and judging together; then unknown.",
        DefaultValueFactory = _ => defaultSeconds,
    };

    public Option<int> Memory { get; } = new("--memory")
    {
        Description = "Megabytes the process may take; then unknown.",
        DefaultValueFactory = _ => defaultMegabytes,
    };

    /// <exception cref="BadInputException">A limit is out of range.</exception>
    public SearchLimits Read(ParseResult parsed) =>
        new(ReadTimeout(parsed.GetRequiredValue(Timeout)), ReadMemory(parsed.GetRequiredValue(Memory)));

    private static TimeSpan ReadTimeout(double seconds) => seconds is > 0 and <= MaxSeconds
        ? TimeSpan.FromSeconds(seconds)
        : throw new BadInputException($"--timeout is {seconds}; it must be more than 0 and at most {MaxSeconds} seconds.");

    private static long ReadMemory(int megabytes) => megabytes is >= LeastMegabytes and <= MaxMegabytes
        ? (long)megabytes << 20
        : throw new BadInputException($"--memory is {megabytes}; it must be from {LeastMegabytes} to {MaxMegabytes} megabytes.");
}
