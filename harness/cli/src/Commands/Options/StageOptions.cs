using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Cli.Jobs.Shrinking;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Commands.Options;

internal sealed class StageOptions(ImmutableArray<Fault> faults)
{
    private readonly TwinOptions _answers = new();
    private readonly CostBudgetOption _budgets = new("--cost-budget");
    private readonly CostDurationOption _duration = new("--cost-duration");

    public IEnumerable<Option> All => [.. _answers.All, _budgets, _duration];

    /// <summary>Creates one shard's campaign stages, with the quickest checks first.</summary>
    /// <exception cref="BadInputException">An option is wrong, or is for a stage that the campaign lacks.</exception>
    public List<ICampaignStage> Read(ParseResult parsed, CampaignOrder order)
    {
        ICampaignStage?[] stages =
        [
            FixedBugsStage.Plan(order),
            ReadLives(parsed, order),
            ReadAnswers(parsed, order),
            order.RunShard is null ? null : new RunsStage(order, faults),
            order is { RunShard: not null, Against: { } against } ? new BaseStage(order, against, faults) : null,
            order is { RunShard: not null, Kind.SweepsAllPoints: false } ? new RequestsStage(order) : null,
            order.LastGood is { } lastGood ? new LastGoodStage(order, lastGood, faults) : null,
            ReturnedBugsStage.Plan(order),
            CostStage.Plan(order, _duration.Read(parsed), defaults => _budgets.Read(parsed, defaults)),
        ];
        return [.. stages.OfType<ICampaignStage>()];
    }

    /// <summary>
    /// Returns the stage of lives; null if not needed or included in the comparison with the base build.
    /// </summary>
    private AnswersStage? ReadLives(ParseResult parsed, CampaignOrder order)
    {
        if (!order.ComparesAnswers || order.Kind.AnswersBase(order) is not null)
            return null;
        var subject = order.Subjects[0];
        var asked = ReadRequest(parsed, subject, order.Against);
        return !asked.Settings.Unencrypted && AnswersStage.Choose(order, asked with { Tables = [] }) is { } chosen
            ? new AnswersStage(chosen)
            : null;
    }

    private TwinRequest ReadRequest(ParseResult parsed, CampaignSubject subject, BaseBuild? against) =>
        _answers.Read(parsed, subject.Requests, subject.Node, against?.Node, subject.SetupFor(scenario: null)) with
        {
            Features = subject.Support?.Profile.Features,
        };

    private AnswersStage? ReadAnswers(ParseResult parsed, CampaignOrder order)
    {
        var (subject, files) = (order.Subjects[0], order.Subjects[0].Requests);
        var asked = ReadRequest(parsed, subject, order.Kind.AnswersBase(order));
        if (AnswersStage.Choose(order, asked) is { } chosen)
            return order.ComparesAnswers ? new AnswersStage(chosen) : null;
        var isAsked = _answers.All.Any(option => ProjectOptions.IsOnCommandLine(parsed, option))
            || (files.AreFromCommandLine && !order.AllRuns.Any(run => files.AreSentBy(run.Plan)));
        return !isAsked ? null : throw new BadInputException(
            "this campaign compares no answers: leave out --requests, or run twins, or rollout --dense for races.");
    }
}
