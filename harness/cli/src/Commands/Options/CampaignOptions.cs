using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Swarms;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>Defines the options of <c>campaign</c> and parses them into a <see cref="CampaignOrder"/>.</summary>
internal sealed class CampaignOptions(ImmutableArray<Fault> faults)
{
    private readonly Argument<string> _campaign = new("campaign") { Description = $"{CampaignCatalogue.Names}, or a JSON file." };
    private readonly Option<string?> _budget = new("--budget")
    {
        Description = "Time limit of the whole command, such as 90s, 30m or 1h30m. [default: 1h for nightly; "
            + "30m for pull-request, or 1h in containers, and 5m more with --diff; otherwise none]",
    };

    private readonly Option<string> _shard = new("--shard")
    {
        Description =
            "The part that this machine runs: 2/4 is the second of four. The merge command combines the parts.",
        DefaultValueFactory = _ => $"{Shard.Whole}",
    };
    private readonly Option<ulong?> _seed = new("--seed") { Description = "The first seed of nightly. [default: derived from the date]" };
    private readonly Option<string> _store = new("--store") { Description = "Folder of all runs and campaigns.", DefaultValueFactory = _ => StoreLocation.Default };
    private readonly Option<string[]> _allowSkip = new("--allow-skip")
    {
        Description = "Comma-separated faults, workloads, rollout steps or checks that may stay untested. Without it, "
            + "a gate that skips anything is unknown, and so is a change that blinds a check.",
    };

    private readonly Option<int?> _jobs = new("--jobs")
    {
        Description = "The most runs at the same time. Fewer start while the machine is busy. "
            + "[default: for gate, pull-request, crash-sweep, and nightly without shards, three for every two cores, "
            + $"up to {CampaignJobs.MaxByDefault}; otherwise 1]",
    };

    private readonly GeneratorOption _generator = new(
        "The random plans of nightly. guided takes the swarm plans that promise situations which earlier nights have not "
        + "reached, swarm takes them as they come, and classic injects one fault at a time.",
        Generator.Guided,
        Generator.Swarm,
        Generator.Classic);

    private readonly Option<bool> _noScenarios = new("--no-scenarios") { Description = "Gives the whole budget of nightly to random plans." };
    private readonly Option<string?> _diff = new("--diff")
    {
        Description = "For pull-request on an instrumented node: a unified diff, or a git revision to compare the "
            + "current folder with. Reports which changed statements were executed, and aims delays and kills at them.",
        HelpName = "file|revision",
    };

    private readonly Option<bool> _separate = new("--separate")
    {
        Description = "With three or more shards, the last only measures cost, the one before it only compares "
            + "answers, and the others share the runs. Give it to every shard.",
    };

    private readonly Option<bool> _failFast = new("--fail-fast")
    {
        Description = "Ends the campaign at the first proven failure.",
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Lists the stages and runs with their time, and starts no node.",
    };

    private readonly RequestsOption _requests = new();
    private readonly ScenariosOption _scenarios = new();
    private readonly NodeSetupOptions _setup = new();
    private readonly SubjectOptions _subject = new();
    private readonly KnownIssueOptions _known = new() { TakesReproductions = true };
    private readonly ArchiveOption _archive = new();
    private readonly BaselineOption _baseline = new();
    private readonly RequiredPromisesOption _required = new();
    private readonly AgainstOptions _against = new();

    public Argument<string> Argument => _campaign;

    public IEnumerable<Option> All =>
    [
        _budget, _jobs, _shard, _seed, _generator, _noScenarios, .. _subject.All, .. _setup.All, _requests, _allowSkip,
        .. _known.All, _required, _baseline, _archive, _store, .. _against.All, _diff, _scenarios, _separate,
        _failFast, _dryRun, _against.LastGood,
    ];

    /// <exception cref="BadInputException">An option has a value that cannot be used.</exception>
    public async Task<CampaignOrder> ReadAsync(
        ParseResult parsed, Func<CampaignOrder, List<ICampaignStage>> readStages, CancellationToken stop)
    {
        var (kind, shard) = (ReadKind(parsed), ReadShard(parsed.GetRequiredValue(_shard)));
        var (runShard, archive) = (ReadRunShard(parsed, shard), _archive.Read(parsed));
        var source = await ReadSourceAsync(parsed, kind, archive, shard, stop);
        var jobs = CampaignJobs.Check(parsed.GetValue(_jobs) ?? kind.ChooseJobs(shard, Environment.ProcessorCount));
        var (baseline, required) = (_baseline.Read(parsed, faults), _required.Read(parsed));
        var (known, setup, files) = (_known.Read(parsed), _setup.Read(parsed), _requests.Read(parsed));
        var named = await _subject.ReadAsync(parsed, recorded: null, stop);
        ImmutableArray<CampaignSubject> subjects =
            [.. named.Select(subject => subject with { Setup = setup, Requests = files, Known = known })];
        var budget = ReadBudget(parsed, kind, named.Any(one => one.Driver.Driver == Driver.Docker));
        var change = parsed.GetValue(_diff) is { } diff ? await SourceChange.ReadAsync(diff, stop) : null;
        var (against, lastGood) = _against.ReadBoth(parsed, [.. named.Select(one => one.Driver.Driver)]);
        var order = PlanFor(jobs);
        Misspellings.CheckWaivers(order.Campaign.Waivers.Names);
        readStages(order);
        if (order.IsDryRun)
            return order;

        // Planning came first so that bad input is refused before anything starts.
        known = await ChooseListAsync(parsed, order, stop);
        order = order with { KnownIssues = known };
        subjects = await CampaignPreflight.PrepareAsync(
            order, readStages(order), source.NeedsProbe, parsed.InvocationConfiguration.Output, stop);
        return PlanFor(jobs);

        CampaignOrder PlanFor(int plannedJobs)
        {
            var (lanes, earlier) = (runShard.Count * plannedJobs, kind.IsSeeded ? baseline : null);
            var (planner, definition, runs, skipped) = Plan(source, subjects, budget, lanes, earlier);
            var listed = shard.Count == 1 || subjects[0].Known.Trials is null
                ? runs
                : Plan(source, [.. subjects.Select(one => one with { Known = known })], budget, lanes, earlier).Runs;
            var share = CampaignSchedule.ShareOf(runShard, runs, listed, definition);
            return new CampaignOrder
            {
                Campaign = new Campaign(source.Name, definition.Complete, share)
                {
                    NeedsEveryRun = definition.NeedsEveryRun,
                    FillsBudget = definition.OffersChoice,
                    Skipped = skipped,
                    Waivers = Waivers.Parse([.. parsed.GetValue(_allowSkip) ?? [], .. definition.AllowSkip]),
                    KnownIssues = known.Bugs.RemoveAll(issue => !subjects.Any(one => issue.IsExpectedOf(one.Node))),
                    AcceptsKnown = known.Accepts,
                    RequiredPromises = required,
                    Shard = shard,
                }.WithConfirmations([.. subjects.Select(subject => subject.Known.Confirmations)]),
                Kind = kind,
                FailsFast = parsed.GetValue(_failFast),
                IsDryRun = parsed.GetValue(_dryRun),
                Added = kind.IsFile ? planner.ListAdded(definition, runs) : [],
                AllRuns = runs,
                ListedRuns = listed,
                Budget = budget,
                Shard = shard,
                IsSeparate = parsed.GetValue(_separate),
                Jobs = jobs,
                ChooseFor = definition.OffersChoice ? PlanFor : null,
                Subjects = subjects,
                KnownIssues = subjects[0].Known,
                Archive = archive,
                Against = against,
                LastGood = lastGood,
                Change = change,
                Baseline = baseline,
                Store = parsed.GetRequiredValue(_store),
            }.SettleSpareRuns();
        }
    }

    /// <param name="earlier">The night whose open runs are repeated; null for none.</param>
    private (CampaignPlanner, CampaignDefinition, ImmutableArray<CampaignRun> Runs, ImmutableArray<SkippedRun>) Plan(
        CampaignSource source, ImmutableArray<CampaignSubject> subjects, TimeSpan budget, int lanes, Baseline? earlier)
    {
        var planners = subjects.Select(subject => new CampaignPlanner(subject, faults))
            .Select(planner => (Planner: planner, Definition: source.For(planner, budget * lanes / subjects.Length)))
            .ToList();
        var (runs, skipped) = CampaignSchedule.Plan(planners, budget, lanes);
        return (planners[0].Planner, planners[0].Definition, EarlierNights.AddOpen(runs, earlier, subjects), skipped);
    }

    private Shard ReadRunShard(ParseResult parsed, Shard shard) =>
        CampaignOrder.CountRunShards(shard, parsed.GetValue(_separate)) is > 0 and var count
            ? shard with { Count = count }
            : throw new BadInputException("--separate needs three or more shards: add --shard 1/3, 2/3 or 3/3.");

    private async Task<CampaignSource> ReadSourceAsync(
        ParseResult parsed, CampaignKind kind, IArchive? archive, Shard shard, CancellationToken stop)
    {
        var source = kind switch
        {
            { IsSeeded: true } => await NightlyAsync(parsed, archive, shard, stop),
            { Define: { } define } => new(kind.Name, (planner, _) => define(planner)) { NeedsProbe = kind.NeedsProbe },
            _ => ReadFile(kind.Name),
        };
        return _scenarios.AddTo(source, parsed, kind.IsSeeded ? parsed.GetValue(_seed) ?? Today() : 1);
    }

    private CampaignKind ReadKind(ParseResult parsed)
    {
        var kind = CampaignKinds.Find(parsed.GetRequiredValue(_campaign));
        var errors =
            from option in All
            where parsed.GetResult(option) is { Implicit: false } && !kind.OwnOptions.Contains(option.Name)
            from other in CampaignKinds.All
            where other.OwnOptions.Contains(option.Name)
            select $"{option.Name} is for {other.Name} only: leave it out.";
        return errors.FirstOrDefault() is { } error ? throw new BadInputException(error) : kind;
    }

    /// <summary>Chooses a pull request's known issues from its base build, unless the user specified them.</summary>
    private async Task<KnownIssueChoice> ChooseListAsync(
        ParseResult parsed, CampaignOrder order, CancellationToken stop) =>
        order is { Against: { } against, KnownIssues.Sources.IsEmpty: true }
        && order.Kind.IsAboutChange
        && !_known.OfLists.Any(option => parsed.GetResult(option) is { Implicit: false })
            ? (await BaseRecognition.ChooseListAsync(
                    against, order.Subjects[0], order.Store, parsed.InvocationConfiguration.Output, stop))
                .WithReproductionsOf(order.KnownIssues)
            : order.KnownIssues;

    private static CampaignSource ReadFile(string path)
    {
        var file = CampaignFile.Read(path);
        var definition = file with { AddsReproductions = file.KnownScenarios ?? file.Complete };
        return new CampaignSource(Path.GetFileNameWithoutExtension(path), (_, _) => definition)
        {
            NeedsProbe = file.Complete || file.Parts.Any(part => part.Scenarios.Contains(SwarmGenerator.Name)),
        };
    }

    private async Task<CampaignSource> NightlyAsync(ParseResult parsed, IArchive? archive, Shard shard, CancellationToken stop)
    {
        var (seed, hasScenarios) = (parsed.GetValue(_seed) ?? Today(), !parsed.GetValue(_noScenarios));
        var swarms = _generator.Read(parsed) switch
        {
            Generator.Classic => null,
            Generator.Swarm => new SwarmChoice(seed, Reached: null),
            _ => new SwarmChoice(seed, await EarlierNights.ReadAsync(
                archive, parsed.GetRequiredValue(_store), shard, seed, parsed.InvocationConfiguration.Output, stop)),
        };
        return new CampaignSource(CampaignCatalogue.Nightly, (planner, budget) => CampaignCatalogue.NightlyOf(seed, planner, budget, swarms, hasScenarios))
        {
            NeedsProbe = swarms is not null || hasScenarios,
        };
    }

    private TimeSpan ReadBudget(ParseResult parsed, CampaignKind kind, bool hasContainers) =>
        parsed.GetValue(_budget) is { } text
            ? Budget.Parse(text)
            : (kind.IsAboutChange && hasContainers ? 2 * kind.Budget : kind.Budget)
                + (parsed.GetValue(_diff) is null ? TimeSpan.Zero : CampaignCatalogue.ChangeBudget);

    /// <summary>
    /// Returns the default nightly seed, the UTC date as <c>yyyyMMdd000</c>. All shards get the same value, and the
    /// zeros leave room for one seed per round.
    /// </summary>
    private static ulong Today() => ulong.Parse(DateTime.UtcNow.ToString("yyyyMMdd000", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    private static Shard ReadShard(string text) =>
        Shard.TryParse(text)
        ?? throw new BadInputException($"--shard {text} is not valid: write, for example, 2/4 for the second of four.");
}
