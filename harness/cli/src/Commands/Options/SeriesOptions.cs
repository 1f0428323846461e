using System.CommandLine;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The options of <c>rollout</c> and <c>scenario</c> for comparing builds and bisecting.</summary>
internal sealed class SeriesOptions(RepeatOption repeat)
{
    private readonly AgainstOptions _against = new();

    private readonly Option<bool> _bisect = new("--bisect")
    {
        Description = "For git bisect run: repeats the plan as often as the cause's rate needs, or --repeat times. "
            + "Exit codes: 1 the cause shows, 0 it does not, 125 the build does not start or cannot be decided.",
    };

    private readonly Option<string?> _cause = new("--cause")
    {
        Description = "The signature or mechanism that --bisect and --repeat look for. "
            + "[default: the first new cause of the run whose plan is replayed, otherwise any]",
    };

    private readonly Option<string[]> _allowSkip = new("--allow-skip")
    {
        Description = "Comma-separated checks that a new format may switch off, although they are on with --against.",
    };

    public IEnumerable<Option> All => [.. _against.All, _allowSkip, _bisect, _cause];

    public bool Bisects(ParseResult parsed) => parsed.GetValue(_bisect);

    /// <exception cref="BadInputException">The options contradict each other, or a value cannot be used.</exception>
    public SeriesRequest Read(ParseResult parsed, IReadOnlyList<RolloutRequest> runs)
    {
        var (first, name) = (runs[0], parsed.GetValue(_cause));
        var series = new SeriesRequest(runs)
        {
            Against = _against.Read(parsed, [first.Driver.Driver], repeats: runs.Count > 1),
            Waivers = Waivers.Parse(parsed.GetValue(_allowSkip) ?? []),
            HasFixedLength = parsed.GetResult(repeat.Option) is { Implicit: false },
        };
        if (Bisects(parsed) && series.Against is not null)
            throw new BadInputException("--bisect tests one build: leave out --against.");
        if (first.Keep && (Bisects(parsed) || series.Against is not null))
            throw new BadInputException("--keep ends after one run: leave it out with --against and --bisect.");
        if (!Bisects(parsed) && runs.Count == 1)
            return name is null ? series : throw new BadInputException("--cause: add --repeat or --bisect.");

        series = ChooseCause(series, name);
        if (Bisects(parsed))
            ReferenceDefault.RefuseInBisection(first.Subject);
        return series;
    }

    private static SeriesRequest ChooseCause(SeriesRequest series, string? name)
    {
        var first = series.Runs[0];
        if (FindRun(first.PlanPath) is { } run)
        {
            var isOwnPlan = Path.GetFileName(first.PlanPath) == Path.GetFileName(run.Plan);
            if (CauseChoice.FromRun(run, isOwnPlan, name) is { } sought)
                return series with { Sought = sought, Rates = new CauseRates(run, first.Plan) };
        }

        return series with { Sought = name is null ? null : CauseChoice.FromName(name) };
    }

    /// <summary>
    /// Returns the checked run whose folder holds the plan file, or null. Resolves a symbolic link at once, because new
    /// runs retarget <c>latest</c>.
    /// </summary>
    private static RunFolder? FindRun(string? plan) =>
        plan is not null
        && new RunFolder(Path.GetDirectoryName(Path.GetFullPath(plan))!) is var run
        && File.Exists(run.Verdict)
        && File.Exists(run.Timeline)
            ? new RunFolder(run.Target)
            : null;
}
