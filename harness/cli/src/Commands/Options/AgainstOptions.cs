using System.CommandLine;
using System.CommandLine.Parsing;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>
/// The <c>--against</c> and <c>--against-budget</c> options, which compare the tested build with a base build.
/// </summary>
internal sealed class AgainstOptions
{
    private static readonly TimeSpan DefaultBudget = TimeSpan.FromMinutes(30);

    private readonly Option<string?> _base = new(DriverRequest.AgainstOption)
    {
        Description = "The base build. If a run has a violation, its plan runs on both builds; the campaign "
            + "pull-request does not repeat accepted bugs. "
            + "Exit codes: 1 the candidate is worse, 0 the base shows the same, 2 unknown.",
        HelpName = "BINARY|IMAGE",
    };

    private readonly Option<string?> _budget = new("--against-budget")
    {
        Description =
            "Time limit for the extra runs of --against, such as 90s or 1h. [default: 30m; none with --repeat]",
    };

    private readonly Option<string?> _commit = new("--against-commit")
    {
        Description = "The hash of the commit that the base was built from. Its stored results then also hold for a "
            + "rebuilt Go binary. [default: they hold only for the same file]",
    };

    public IEnumerable<Option> All => [_base, _budget, _commit];

    /// <summary>Returns the base build, or null without <c>--against</c>.</summary>
    /// <exception cref="BadInputException">The base does not fit a driver, or the budget is no duration.</exception>
    public BaseBuild? Read(ParseResult parsed, IReadOnlyList<Driver> drivers, bool repeats)
    {
        var budget = parsed.GetValue(_budget) is { } text ? Budget.Parse(text, _budget.Name) : (TimeSpan?)null;
        var commit = parsed.GetValue(_commit);
        if (commit is not null && (commit.Length < 7 || !commit.All(char.IsAsciiHexDigit)))
            throw new BadInputException($"--against-commit {commit} is not a hash: give what git rev-parse prints.");
        if (commit is not null && parsed.GetValue(_base) is null)
            throw new BadInputException("--against-commit needs a base: add --against.");
        if (parsed.GetValue(_base) is not { } name)
            return budget is null ? null : throw new BadInputException("--against-budget needs a base: add --against.");
        if (drivers is not [var driver])
            throw new BadInputException("--against takes one driver: name only one with --driver.");
        Check(name, driver);
        return new BaseBuild(
            Subjects.Name(driver, name, name, commit), budget ?? (repeats ? Timeout.InfiniteTimeSpan : DefaultBudget))
        {
            NamedCommit = commit,
        };
    }

    public static void Check(string name, Driver driver)
    {
        const UnixFileMode Execute = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;
        if (driver == Driver.Docker && (File.Exists(name) || name is "" or ['.' or '/', ..]))
            throw new BadInputException($"--against {name} is not an image: name one, or use --driver process.");
        if (driver == Driver.Process && !File.Exists(name))
            throw new BadInputException($"--against {name} is not a file: name a binary, or use --driver docker.");
        if (driver == Driver.Process && (File.GetUnixFileMode(name) & Execute) == UnixFileMode.None)
            throw new BadInputException($"--against {name} is not executable: run chmod +x on it.");
    }

    /// <summary>
    /// Returns the process driver if <c>--against</c> names a file, which cannot run as a container; otherwise null.
    /// </summary>
    public static string? ImpliedByBase(ParseResult parsed) =>
        parsed.CommandResult.Children.OfType<OptionResult>()
            .Any(given => given is { Option.Name: DriverRequest.AgainstOption, Tokens: [var build] }
            && File.Exists(build.Value))
            ? DriverRequest.Process
            : null;
}
