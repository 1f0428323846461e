using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Swarms;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Nemesis.Points;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Expands a campaign's parts into runs for one node build and driver.</summary>
internal sealed class CampaignPlanner(CampaignSubject subject, ImmutableArray<Fault> faults)
{
    /// <summary>The name under which a missing key service is listed, and can be waived.</summary>
    private const string KeyService = "key-service";

    private static readonly ImmutableArray<string> AllScenarios = [.. ScenarioCatalogue.All.Select(scenario => scenario.Name)];
    private static readonly ImmutableArray<string> Workloads = [.. WorkloadCatalogue.All.Select(workload => workload.Name)];

    private readonly RandomPlanOptions _options = new(faults);
    private readonly PlanSettings _usual = subject.SetupFor(scenario: null).ApplyTo(RandomPlans.Defaults);

    /// <summary>The faults injected by default with this driver and node setup.</summary>
    public ImmutableArray<string> Faults =>
    [
        .. FaultNames.Parse(FaultNames.Everything, subject.Driver.Driver, faults)
            .Where(name => !(_usual.Unencrypted && faults.Named(name).NeedsEncryption))
            .Where(name => faults.Named(name).ObstacleWith(subject.Setup.ApplyTo(RandomPlans.Defaults)) is null)
    ];

    public bool HasPreviousBuild => subject.Node.Previous is not null;

    /// <summary>
    /// The default scenarios that fit the node setup. Encryption scenarios are excluded if encryption is off.
    /// </summary>
    public ImmutableArray<string> Scenarios => !field.IsDefault ? field : field =
        [.. ScenarioCatalogue.Usual.Where(Fits).Select(scenario => scenario.Name)];

    /// <summary>The scenarios of the designed features that the build has.</summary>
    public IEnumerable<string> FeatureScenarios => FeatureRuns.ListScenarios(subject, ShowsKnownIssue);

    public bool Fits(Scenario scenario) =>
        !(_usual.Unencrypted && scenario.NeedsEncryption) && scenario.Fits(subject.Setup.ApplyTo(ScenarioSetup.Usual));

    /// <summary>Checks whether a scenario is expected to trigger a confirmed bug of this build.</summary>
    public bool ShowsKnownIssue(string scenario) =>
        subject.Known.Confirmed.Any(issue => issue.Scenario == scenario && issue.IsExpectedOf(subject.Node))
        || subject.Known.Listed.Any(issue => issue.Scenario == scenario
            && subject.Known.Confirmed.Any(open => issue.Despite.Contains(open.Id)));

    /// <summary>Returns the runs of a part that this machine and node can attempt.</summary>
    /// <exception cref="BadInputException">A name is unknown.</exception>
    /// <exception cref="PlanException">A random plan cannot be made.</exception>
    public IEnumerable<CampaignRun> Plan(CampaignPart part) =>
        from run in Runs(part)
        where FindObstacle(run) is null
        select run with { IsSpare = part.IsSpare && !subject.Requests.AreSentBy(run.Plan) };

    /// <summary>Plans the swarm run for a seed. Every third seed starts on the previous build, if any.</summary>
    public CampaignRun PlanSwarm(ulong seed) => Rollout(
        SwarmGenerator.Name,
        ["--generator", SwarmGenerator.Name, "--seed", $"{seed}"],
        upgrades: HasPreviousBuild && seed % 3 == 0);

    /// <summary>Returns the runs of a part that need an unavailable fault or key service.</summary>
    public IEnumerable<SkippedRun> Skipped(CampaignPart part) =>
        from run in Runs(part)
        let obstacle = FindObstacle(run)
        where obstacle is not null
        select new SkippedRun(run, obstacle);

    /// <summary>
    /// Returns the first feature that a scenario needs and the node lacks; null if none, or if the node was not probed.
    /// </summary>
    public Untested? FindUnsupported(CampaignRun run) => run.Plan.Scenario is not null && subject.Support is { } support
        ? PlanCoverage.FindSkipped(run.Plan, subject.Machine, support.Abilities, support.Profile)
            .FirstOrDefault()
        : null;

    /// <summary>
    /// Plans one reproduction run for each known issue with a workaround, to show its harm. Other runs of that scenario
    /// are replaced: they would also run without the workaround.
    /// </summary>
    /// <param name="runs">The runs that are planned anyway; the first of a scenario gives the seed.</param>
    public ImmutableArray<CampaignRun> Reproductions(ImmutableArray<CampaignRun> runs) =>
    [
        .. subject.Known.Issues
            .Where(issue => issue.Avoid is not null && issue.IsExpectedOf(subject.Node))
            .Select(issue => issue.Scenario ?? "")
            .Distinct(StringComparer.Ordinal)
            .Where(Scenarios.Contains)
            .Select(name => runs.FirstOrDefault(run => run.Name == name) ?? Scenario(name, runs.FirstOrDefault()?.Plan.Seed ?? 1))
            .Where(run => FindObstacle(run) is null),
    ];

    /// <summary>Plans a regression run for each fixed bug whose scenario is not already planned.</summary>
    public IEnumerable<CampaignRun> PlanFixedBugs(
        ImmutableArray<CampaignRun> planned, bool isNightly, Func<KnownIssue, bool>? isChosen = null)
    {
        var (files, seed) = (new ReproFiles(subject.Known), planned.FirstOrDefault()?.Plan.Seed ?? 1);
        return subject.Known.Fixed.Where(isChosen ?? (_ => true)).Select(TryPlan).OfType<CampaignRun>()
            .ExceptBy(planned.Select(run => run.Name), run => run.Name, StringComparer.Ordinal)
            .Where(run => isNightly || !run.Plan.Injects(fault => fault.Has(FaultTraits.Nightly)))
            .Where(run => FindObstacle(run) is null && FindUnsupported(run) is null && !run.Plan.Injects(HasNoAim));

        // A later commit may rename the statement. The bug is then not tested, which must not fail every change.
        bool HasNoAim(Fault fault) => subject.Support?.Abilities.Points is { } table
            && (fault as KillAtPoint)?.FindMissing(table) is not null;

        CampaignRun? TryPlan(KnownIssue issue)
        {
            try
            {
                return files.FindScenarioName(issue) is { } name
                    ? New(
                        name,
                        files.CreatePlan(issue, subject.Node, subject.Setup, seed),
                        ["repro", issue.Id, "--seed", $"{seed}"])
                    : null;
            }
            catch (PlanException)
            {
                // It does not fit the campaign's options, such as --no-encryption, and is reported as not tested.
                return null;
            }
        }
    }

    /// <summary>Returns the names of runs that the campaign definition does not list.</summary>
    public ImmutableArray<string> ListAdded(CampaignDefinition definition, ImmutableArray<CampaignRun> runs)
    {
        var listed = definition.Parts.SelectMany(Runs).Select(run => run.Name);
        return [.. runs.Select(run => run.Name).Except(listed, StringComparer.Ordinal)];
    }

    private IEnumerable<CampaignRun> Runs(CampaignPart part)
    {
        var random = part.Scenarios.Contains(CampaignPart.Random);
        var names = part.Scenarios.RemoveAll(name => name is CampaignPart.Random or SwarmGenerator.Name || ScenarioFile.IsPath(name));
        var scenarios = names.IsEmpty ? [] : NameChoice.Read("scenario", names, AllScenarios);
        foreach (var run in part.Scenarios.Where(ScenarioFile.IsPath).SelectMany(path => FileRuns(path, part)))
            yield return run;
        ImmutableArray<string?> workloads =
            part.Workloads.IsEmpty ? [part.Mix] : [.. NameChoice.Read("workload", part.Workloads, Workloads)];
        foreach (var seed in part.Seeds)
        {
            // A scenario that is asked for by name is planned in any case, and refused if it makes no sense.
            foreach (var scenario in scenarios.Where(name => Scenarios.Contains(name) || part.Scenarios.Contains(name)))
                yield return Scenario(scenario, seed);
            foreach (var workload in random ? workloads : [])
                yield return RandomRun(part, workload, seed);
            if (part.Scenarios.Contains(SwarmGenerator.Name))
                yield return PlanSwarm(seed);
        }
    }

    private Untested? FindObstacle(CampaignRun run) => FindMissingService(run) ?? FindMissingFault(run);

    private Untested? FindMissingService(CampaignRun run) => run.Plan.Settings.KekService switch
    {
        null => null,
        _ when subject.Support?.Abilities.TakesKekUri == false =>
            new(UntestedReason.Unsupported, KeyService, "the node has no --kekUri flag"),
        { } kind when KeyServiceHost.FindMissingProgram(kind) is { } program =>
            new(
                UntestedReason.Unavailable,
                KeyService,
                $"{program} is not on the PATH; install it, for example from conda-forge"),
        _ => null,
    };

    private Untested? FindMissingFault(CampaignRun run) => run.Plan.Scenario is null ? null : run.Plan.Steps
        .OfType<FaultBeginStep>()
        .Select(step =>
            step.Fault.ObstacleOn(subject.Machine) is { } obstacle
                ? new Untested(UntestedReason.Unavailable, step.Fault.Name, $"{obstacle}")
                : null)
        .FirstOrDefault(obstacle => obstacle is not null);

    private CampaignRun Scenario(string name, ulong seed)
    {
        var settings = subject.SetupFor(name).ApplyTo(ScenarioSetup.Usual);
        var plan = ScenarioCatalogue.All[AllScenarios.IndexOf(name)].PlanOf(seed, settings);
        return New(name, plan, ["scenario", name, "--seed", $"{seed}"]);
    }

    private IEnumerable<CampaignRun> FileRuns(string path, CampaignPart part)
    {
        var file = ScenarioFile.Read(path);
        var setup = subject.SetupFor(file.Name);
        var seeds = !part.HasSeeds && file.Seed is { } own ? [own] : part.Seeds;
        return seeds.Select(seed => New(file.Name, file.PlanOf(seed, setup), ["scenario", path, "--seed", $"{seed}"]))
            .Select(run => run with { IsFromFile = true });
    }

    private CampaignRun RandomRun(CampaignPart part, string? workload, ulong seed)
    {
        var (name, arguments) = (CampaignPart.Random, new List<string> { "--seed", $"{seed}" });
        if (part.TimeLimit is { } seconds)
        {
            name += $"-{seconds}s";
            arguments.AddRange("--time-limit", $"{seconds}");
        }

        if (part.Groups is { } groups && _usual.Groups is null)
        {
            name += "-groups";
            arguments.AddRange("--groups", $"{groups}");
        }

        arguments.AddRange("--faults", part.Faults ?? FaultNames.Everything);
        if (part.Rate is { } rate)
            arguments.AddRange("--rate", $"{rate}");
        if (part.SharesFaults)
            arguments.Add(RandomPlanOptions.OptionalFaults);
        if (workload is not null)
            arguments.AddRange("--workload", workload);
        return Rollout(part.Upgrades ? $"{name}-upgrade" : name, arguments, part.Upgrades);
    }

    /// <summary>Plans a rollout by parsing the arguments of its replay command, so the two cannot differ.</summary>
    private CampaignRun Rollout(string name, List<string> arguments, bool upgrades)
    {
        var plan = _options.Parse(arguments, _usual with { Upgrades = upgrades })
            .Generate(subject.Driver.Driver, subject.Machine, subject.Support ?? NodeSupport.Everything, faults);
        return New(name, plan, ["rollout", .. arguments]);
    }

    private CampaignRun New(string name, Plan plan, IReadOnlyList<string> words)
    {
        // --groups 1 only keeps swarm plans from drawing more. A part that asks for several still gets them.
        var common = subject.GetReplayArguments(plan.Settings.Upgrades)
            .Where(word => word != "--groups=1" || name == SwarmGenerator.Name)
            .Concat(PlanPrograms.Locate(plan, subject.Node).Values.Select(path => $"{PlanPrograms.Flag}={path}"));
        var command = ShellWords.Join([Executable.Name, .. words, .. common, .. subject.Requests.ListArguments(plan)]);
        return new(name, subject.DriverName, subject.Requests.AddTo(plan), command);
    }
}
