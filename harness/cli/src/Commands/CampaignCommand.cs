using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Campaigns;
using Elastickv.Jepsen.Cli.Costs;
using Elastickv.Jepsen.Cli.Series;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Twins;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>campaign NAME</c>: many runs, one verdict.</summary>
internal static class CampaignCommand
{
    private const string Summary = "Run many scenarios and random plans within a budget, and give one verdict for all. "
        + "The same command resumes an interrupted campaign.";

    private const string Details = $"""
        pull-request  Two rollouts, over all protocols, and the scenarios that find the most bugs.
        nightly       Swarm plans and scenarios, new every day, as many as fit the budget.
        gate          Every scenario but soak, large-store and stalled-*, every workload, most faults, always the same.
        soak          The scenario soak, which takes 45 minutes.
        crash-sweep   Kills an instrumented node at each disk call that it executes. A nightly does a part of this.

        The gate, a nightly of 20m or more, and pull-request --against then measure cost for 2 more minutes.
        They also compare answers as twins does: the gate for 25 s, a pull request for 3m, a nightly for up to 10m.
        A pull-request or gate is unknown if the budget leaves out a run.
        The gate, and a file with "complete": true, is also unknown while anything is untested, unless --allow-skip or
        "allow-skip" in the file names it. The disks of valid runs are removed.
        With known issues, each issue's own scenario runs once, and all other runs avoid the issue.
        All but soak and crash-sweep send the request files of fixed bugs; nightly and gate also run their scenarios.
        Exit codes: 0 valid, 1 invalid, 2 unknown; 255 if no run could be carried out.

        A campaign file lists parts, each with scenarios (names, scenario files, "random" or "swarm"), workloads and seeds:
          {CampaignFile.Example}

        If GITHUB_STEP_SUMMARY is set, the summary is appended to that file.
        """;

    public static DetailedCommand Create(ImmutableArray<Fault> faults, Signals signals)
    {
        var options = new CampaignOptions(faults);
        var command = new DetailedCommand("campaign", Summary, Details) { options.Argument };
        var (budgets, duration) = (new CostBudgetOption("--cost-budget"), new CostDurationOption("--cost-duration"));
        var answers = new TwinOptions();
        foreach (var option in options.All.Concat(answers.All).Append(budgets).Append(duration))
            command.Add(option);
        command.SetAction(async (parsed, stop) =>
        {
            var output = parsed.InvocationConfiguration.Output;
            var order = await options.ReadAsync(parsed, stop, validate: planned =>
            {
                ReadCost(planned).Choose();
                ReadTwins(planned);
                _ = new CampaignFixes(parsed.GetRequiredValue(options.Argument), planned);
            });
            var name = parsed.GetRequiredValue(options.Argument);
            order = order with { Points = await PointTargets.ChooseAsync(order, name, faults, output, stop) };
            order.Subjects[0].Requests.WarnOfUnsent([.. order.AllRuns.Select(run => run.Plan)], output);
            await using var twins = ReadTwins(order);
            var (comparison, cost) = (new CampaignComparison(order, faults, output, signals), ReadCost(order));
            order = order with { Afterwards = twins.Afterwards + (cost.Choose()?.Duration ?? TimeSpan.Zero) };
            return await CampaignSession.RunAsync(order, twins, CompareAsync, faults, output, signals);

            CampaignTwins ReadTwins(CampaignOrder planned) =>
                CampaignTwins.Read(parsed, answers, parsed.GetRequiredValue(options.Argument), planned);

            CampaignCost ReadCost(CampaignOrder planned) =>
                new(parsed.GetRequiredValue(options.Argument), planned, planned.Against?.Node, output)
                {
                    SetBudgets = defaults => budgets.Read(parsed, defaults),
                    Duration = duration.Read(parsed),
                };

            async Task CompareAsync(CampaignResult result, CampaignFolder folder)
            {
                await comparison.RunAsync(order.Against, result, folder);
                await twins.FinishAsync(result, folder, signals.Stop);
                await new CampaignFixes(name, order).RunAsync(folder, output, signals.Stop);
                await cost.RunAsync(result, folder, signals.Stop);
            }
        });
        return command;
    }
}
