using System.Collections.Immutable;
using System.Diagnostics;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>campaign NAME</c>: runs many scenarios and random plans and gives one verdict.</summary>
internal static class CampaignCommand
{
    private const string Summary = "Run many scenarios and random plans within a budget, and give one verdict for all. "
        + "The same command resumes an interrupted campaign.";

    private const string Details = $"""
        pull-request  The default rollout and the tests of encryption. With a base, other runs fill idle time.
        nightly       Swarm plans and scenarios, new every day, as many as fit the budget.
        gate          Most scenarios and faults, and every workload, always the same.
        soak          The scenario soak, which takes 45 minutes.
        crash-sweep   Kills an instrumented node at each disk call that it executes. A nightly does a part of this.

        Beside the runs, answers are compared as twins does. The gate, a nightly of 20m or more, and
        pull-request --against then measure cost. After a proven regression, a pull request skips repeats and cost.
        --budget limits the whole command. If needed work is left then, or at a signal, the verdict is unknown.
        The gate, and a file with "complete": true, is also unknown while anything is untested, unless --allow-skip or
        "allow-skip" in the file names it. The disks of valid runs are removed.
        Runs avoid known issues. A nightly, the gate and a complete file also run each issue's own scenario once.
        All but soak and crash-sweep begin with the request files of fixed bugs.
        Exit codes: 0 valid, 1 invalid, 2 unknown; 255 if no run could be carried out.

        A campaign file lists parts, each with scenarios (names, scenario files, "random" or "swarm"), workloads and seeds:
          {CampaignFile.Example}

        If GITHUB_STEP_SUMMARY is set, the summary is appended to that file.
        """;

    public static DetailedCommand Create(ImmutableArray<Fault> faults, Signals signals)
    {
        var options = new CampaignOptions(faults);
        var command = new DetailedCommand("campaign", Summary, Details) { options.Argument };
        var stages = new StageOptions(faults);
        foreach (var option in options.All.Concat(stages.All))
            command.Add(option);
        command.SetAction(async (parsed, stop) =>
        {
            var (output, clock) = (parsed.InvocationConfiguration.Output, Stopwatch.StartNew());
            var order = await options.ReadAsync(parsed, planned => stages.Read(parsed, planned), stop);
            order.Subjects[0].Requests.WarnOfUnsent([.. order.AllRuns.Select(run => run.Plan)], output);
            if (order.IsDryRun)
            {
                output.WriteLine(CampaignPreview.ListRuns(order, stages.Read(parsed, order)));
                return ExitCode.Valid;
            }

            order = order with { Points = await PointTargets.ChooseAsync(order, faults, output, stop) };
            return await CampaignSession.RunAsync(order, stages.Read(parsed, order), faults, output, signals, clock);
        });
        return command;
    }
}
