using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Shrinking;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>Defines the options of <c>shrink</c> and parses them into a <see cref="ShrinkOrder"/>.</summary>
internal sealed class ShrinkOptions(ImmutableArray<Fault> faults)
{
    private readonly RunArgument _directory = new("Folder of an invalid run, or of a campaign for its first new cause.");
    private readonly Option<string> _budget = new("--budget") { Description = "Time limit, such as 90s, 30m or 1h30m.", DefaultValueFactory = _ => "20m" };
    private readonly Option<string?> _cause = new("--cause")
    {
        Description = "The signature or mechanism that smaller plans must reproduce, as in verdict.json. [default: the first new cause]"
    };
    private readonly Option<string?> _saveScenario = new("--save-scenario")
    {
        Description = "Also saves the smallest plan as a scenario file, which serves as a regression test.",
        HelpName = "file",
    };

    private readonly SubjectOptions _subject = new();

    public Argument<string> Argument => _directory;

    public IEnumerable<Option> All => [_budget, _cause, _saveScenario, .. _subject.All];

    /// <exception cref="BadInputException">There is nothing to shrink, or an option has a value that cannot be used.</exception>
    public async Task<ShrinkOrder> ReadAsync(ParseResult parsed, CancellationToken stop)
    {
        var directory = parsed.GetRequiredValue(_directory);
        if (NewCauses.IsCampaign(directory))
        {
            directory = NewCauses.OfCampaign(directory) is [var first, ..]
                ? first.Run.Root
                : throw Refuse(directory, isShortened: true);
        }
        else if (TwinReport.Read(directory) is { } report)
        {
            throw Refuse(directory, isShortened: !report.Protocols.IsEmpty);
        }

        var folder = new RunFolder(Path.GetFullPath(directory));
        folder = new RunFolder(folder.Target);
        if (!File.Exists(folder.Plan) || !File.Exists(folder.Verdict))
            throw new BadInputException($"{directory} holds no judged run: name the folder of one, or judge it first with {Executable.Name} judge {directory}.");
        var plan = PlanFile.Read(folder.Plan, faults);
        var causes = ReadCauses(folder, directory);
        var cause = Find(causes, parsed.GetValue(_cause));
        var budget = Budget.Parse(parsed.GetRequiredValue(_budget));
        var scenario = parsed.GetValue(_saveScenario);
        if (scenario is not null)
            ScenarioExport.CheckTarget(_saveScenario.Name, scenario);
        return await _subject.ReadAsync(parsed, folder.ReadSubject(), stop) is [var subject]
            ? new ShrinkOrder(folder, plan, cause, subject, budget)
            {
                ScenarioPath = scenario,
                SharesMechanism = causes.Count(other => other.Mechanism == cause.Mechanism) > 1,
            }
            : throw new BadInputException("shrink takes one driver: name only one with --driver.");
    }

    /// <summary>Explains why a result without a failed run has no plan to shrink.</summary>
    /// <param name="isShortened">Whether a comparison has found its failures, and so has shortened them.</param>
    private static BadInputException Refuse(string directory, bool isShortened) =>
        new(StageExplanations.ListFailures(directory).Find(item => item.Command is not null) switch
        {
            null => $"{directory} has no run with a new cause: name an invalid run.",
            { Command: var command } when !isShortened =>
                $"{directory} is a life, which has no plan to shrink: remove steps from its file, and run {command}",
            { Command: var command, Diagram: var life } => $"{directory} has no run to shrink. "
                + $"Its {(life is null ? "requests are" : "life is")} already the shortest. Replay it with {command}",
        });

    private static List<Cause> ReadCauses(RunFolder folder, string directory)
    {
        using var stream = File.OpenRead(folder.Verdict);
        var verdict = VerdictFile.Read(stream, folder.Verdict);
        if (verdict.Verdict != Verdict.Invalid || verdict.Causes.IsEmpty)
            throw new BadInputException($"{directory} is {VerdictName.Of(verdict.Verdict)} and has no cause to reproduce: name an invalid run.");
        return [.. StoredOutcome.RankCauses(folder, verdict)];
    }

    private static Cause Find(List<Cause> causes, string? name)
    {
        var names = causes.Select(cause => CauseIdentity.Of(cause).Name).Distinct(StringComparer.Ordinal);
        return causes.Find(cause => name is null || CauseIdentity.Of(cause).IsCalled(name))
            ?? throw new BadInputException($"--cause {name}: the run shows only {string.Join("; ", names)}.");
    }
}
