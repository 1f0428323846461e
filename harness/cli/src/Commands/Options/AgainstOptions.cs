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
    private const string LastGoodOption = "--last-good";

    private static readonly TimeSpan DefaultBudget = TimeSpan.FromMinutes(30);

    private readonly Option<string?> _base = new(DriverRequest.AgainstOption)
    {
        Description = "The base build. If a run has a violation, its plan runs on both builds; the campaign "
            + "pull-request skips accepted bugs that the base's stored runs show. "
            + "Exit codes: 1 the candidate is worse, 0 the base shows the same, 2 unknown.",
        HelpName = "BINARY|IMAGE",
    };

    private readonly Option<string?> _lastGood = new(LastGoodOption)
    {
        Description = "For nightly, the last build that passed. A new cause that it shows too, or a wrong answer that "
            + "does not recur, is then only a warning. A grave one fails until it is listed.",
        HelpName = "BINARY|IMAGE",
    };

    private readonly Option<string?> _budget = new("--against-budget")
    {
        Description = "Time limit for the extra runs on an earlier build, such as 90s or 1h, within --budget. "
            + "[default: 30m for --against; none with --repeat]",
    };

    private readonly Option<string?> _commit = new("--against-commit")
    {
        Description = "The hash of the commit that the base was built from. Its stored results then also hold for a "
            + "rebuilt Go binary. [default: they hold only for the same file]",
    };

    public IEnumerable<Option> All => [_base, _budget, _commit];

    public Option LastGood => _lastGood;

    /// <summary>Returns the base build, or null without <c>--against</c>.</summary>
    /// <exception cref="BadInputException">The base does not fit a driver, or the budget is no duration.</exception>
    public BaseBuild? Read(ParseResult parsed, IReadOnlyList<Driver> drivers, bool repeats) =>
        Read(parsed, _base, drivers, repeats ? Timeout.InfiniteTimeSpan : DefaultBudget);

    /// <summary>Returns a campaign's base or its last good build. It has at most one of them.</summary>
    /// <exception cref="BadInputException">Both are given, or an option is wrong.</exception>
    public (BaseBuild? Against, BaseBuild? LastGood) ReadBoth(ParseResult parsed, IReadOnlyList<Driver> drivers) =>
        parsed.GetValue(_lastGood) is null ? (Read(parsed, drivers, repeats: false), null)
        : parsed.GetValue(_base) is null ? (null, Read(parsed, _lastGood, drivers, Timeout.InfiniteTimeSpan))
        : throw new BadInputException($"{LastGoodOption} and --against both name an earlier build: give only one.");

    public static void Check(string name, Driver driver, string option = DriverRequest.AgainstOption)
    {
        const UnixFileMode Execute = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;
        if (driver == Driver.Docker && (File.Exists(name) || name is "" or ['.' or '/', ..]))
            throw new BadInputException($"{option} {name} is not an image: name one, or use --driver process.");
        if (driver == Driver.Process && !File.Exists(name))
            throw new BadInputException($"{option} {name} is not a file: name a binary, or use --driver docker.");
        if (driver == Driver.Process && (File.GetUnixFileMode(name) & Execute) == UnixFileMode.None)
            throw new BadInputException($"{option} {name} is not executable: run chmod +x on it.");
    }

    /// <summary>
    /// Returns the process driver if <c>--against</c> names a file, which cannot run as a container; otherwise null.
    /// </summary>
    public static string? ImpliedByBase(ParseResult parsed) =>
        parsed.CommandResult.Children.OfType<OptionResult>()
            .Any(given => given is { Option.Name: DriverRequest.AgainstOption or LastGoodOption, Tokens: [var one] }
            && File.Exists(one.Value))
            ? DriverRequest.Process
            : null;

    private BaseBuild? Read(ParseResult parsed, Option<string?> build, IReadOnlyList<Driver> drivers, TimeSpan usual)
    {
        var budget = parsed.GetValue(_budget) is { } text ? Budget.Parse(text, _budget.Name) : (TimeSpan?)null;
        var commit = parsed.GetValue(_commit);
        if (commit is not null && (commit.Length < 7 || !commit.All(char.IsAsciiHexDigit)))
            throw new BadInputException($"--against-commit {commit} is not a hash: give what git rev-parse prints.");
        if (commit is not null && parsed.GetValue(build) is null)
            throw new BadInputException("--against-commit needs a base: add --against.");
        if (parsed.GetValue(build) is not { } name)
            return budget is null ? null : throw new BadInputException("--against-budget needs a base: add --against.");
        if (drivers is not [var driver])
            throw new BadInputException($"{build.Name} takes one driver: name only one with --driver.");
        Check(name, driver, build.Name);
        return new BaseBuild(Subjects.Name(driver, name, name, commit), budget ?? usual) { NamedCommit = commit };
    }
}
