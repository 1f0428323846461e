using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The shared options that select the node under test, its driver and the run store.</summary>
internal sealed class ClusterOptions
{
    private readonly Option<string?> _driver = new("--driver")
    {
        Description = "How nodes are started: docker, as containers, or process. [default: docker if a Docker Engine with this build's images is available]",
    };

    private readonly Option<string?> _nodeBinary = new("--node-binary") { Description = "The node binary to test. [default: elastickv-node beside this executable]" };
    private readonly Option<string?> _image = new("--image")
    {
        Description = $"The image to test; its entry point or command must start the node. [default: {DockerClusterOptions.DefaultImage}]",
    };

    private readonly Option<string[]> _engines = new("--engine")
    {
        Description = "The Docker Engine of one node, as n1=tcp://host:port or n1=ssh://user@host; once for each node, for a cluster on several hosts.",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<int?> _basePort = new("--base-port") { Description = "First of ten ports for each node. [default: free ones]" };
    private readonly Option<string> _client = new("--client")
    {
        Description = "The Redis client: strict (StackExchange.Redis without retries), raw (the suite's own), or default (StackExchange.Redis with its default settings).",
        DefaultValueFactory = _ => ClientNames.Strict,
    };

    private readonly Option<string?> _commit = Commit();
    private readonly UpgradeOption _upgrade = new();
    private readonly ProgramOption _programs = new();

    private readonly ArchiveOption _archive = new();
    private readonly KnownIssueOptions _known = new();
    private readonly Option<bool> _keep = new("--keep") { Description = "Keeps the cluster running for inspection after the verdict, until Ctrl-C." };
    private readonly Option<bool> _discardDisks = DiscardDisks();
    private readonly Option<bool> _verbose = CreateVerboseOption();

    private readonly Option<bool> _noCompact = new("--no-compact")
    {
        Description = "Leaves the files of the stored disks as the nodes wrote them, without trimming or compression.",
    };

    private readonly Option<string> _store =
        new("--store") { Description = "Folder of all runs.", DefaultValueFactory = _ => StoreLocation.Default };

    public IEnumerable<Option> All =>
    [
        _driver, _nodeBinary, _image, _upgrade.Option, _engines, _basePort, _client, _commit, _archive, _keep, _discardDisks,
        .. _known.All, _verbose, _noCompact, _store, _programs,
    ];

    /// <summary>Creates <c>--discard-disks</c>, for commands that clean up killed runs' Docker resources.</summary>
    public static Option<bool> DiscardDisks() => new("--discard-disks")
    {
        Description = "Removes the disks of killed runs from the Docker Engine without saving them to the folders of those runs, where judge looks for them.",
    };

    public static Option<string?> Commit() => new("--commit")
    {
        Description = "Commit of the node under test, for reports and trends. "
            + "[default: read from the node's binary, or this build's for the reference node]",
    };

    /// <summary>Returns the number of <c>--engine</c> values, one per node; 0 for a single-host cluster.</summary>
    public int EngineCount(ParseResult parsed) => parsed.GetRequiredValue(_engines).Length;

    /// <summary>Checks whether <c>--node-binary</c> or <c>--image</c> is set.</summary>
    public bool NamesNode(ParseResult parsed) => parsed.GetValue(_nodeBinary) is not null || parsed.GetValue(_image) is not null;

    public bool Upgrades(ParseResult parsed) => _upgrade.IsGiven(parsed);

    /// <exception cref="BadInputException">The options conflict.</exception>
    public Task<DriverChoice> FindDriverAsync(ParseResult parsed, CancellationToken stop) =>
        DriverFinder.FindAsync(
            new DriverRequest(
                parsed.GetValue(_driver)
                    ?? _upgrade.ImpliedDriver(parsed)
                    ?? (NamesNode(parsed) ? null : AgainstOptions.ImpliedByBase(parsed)),
                parsed.GetValue(_nodeBinary),
                parsed.GetValue(_image))
            {
                Engines = EngineList.Parse(parsed.GetRequiredValue(_engines)),
            },
            stop);

    /// <summary>Returns the known issues for a new plan, after trying the bugs that it would avoid.</summary>
    /// <param name="setup">The settings that the options give every node.</param>
    /// <param name="scenario">The scenario, whose own bugs are not avoided; null for none.</param>
    /// <param name="concerns">Says whether the run could meet what an entry avoids. No other entry is tried.</param>
    /// <param name="startsNodes">False to take the list at its word, as a dry run does.</param>
    public async Task<(KnownIssueChoice Known, ImmutableArray<Avoidance> Avoid)> ConfirmAsync(
        ParseResult parsed, DriverChoice driver, PlanSettings setup, string? scenario, Predicate<Avoidance> concerns,
        bool startsNodes, CancellationToken stop)
    {
        var build = Read(parsed, driver, NodeSupport.EmptyPlan(setup), NodeSupport.FolderName);
        var listed = build.KnownIssues.FindAvoidances(build.Subject, scenario);
        if (!startsNodes)
            return (build.KnownIssues, listed);
        var output = parsed.InvocationConfiguration.Output;
        using var queue = MachineQueue.Open(Timeout.InfiniteTimeSpan, build.Store, output, stop);
        var known = await BugTrials.PrepareAsync(
            build,
            issue => BugTrials.Avoids(issue) && listed.Any(one => one.Issue == issue.Id && concerns(one)),
            queue,
            output,
            stop);
        return (known, known.FindAvoidances(build.Subject, scenario));
    }

    /// <summary>Builds the run request for a plan from the parsed options.</summary>
    /// <exception cref="BadInputException">The options do not fit the plan.</exception>
    public RolloutRequest Read(
        ParseResult parsed, DriverChoice driver, Plan plan, string name, RunFolder? replayed = null)
    {
        var engines = EngineList.Parse(parsed.GetRequiredValue(_engines));
        if (engines.Count > 0 && engines.Count != plan.Settings.Nodes)
            throw new BadInputException($"the plan has {plan.Settings.Nodes} nodes, and --engine names {engines.Count}: name one for each.");
        if (engines.Count > 0 && plan.Settings.KekService is not null)
            throw new BadInputException(
                "nodes on other hosts cannot reach the suite's key service: leave out --engine or --kek-service.");
        if (Upgrades(parsed) && !plan.Settings.Upgrades)
            throw new BadInputException(
                "this plan upgrades no node: leave out --upgrade-from, or run the scenario build-upgrade.");
        var (known, client) = (_known.Read(parsed, replayed), parsed.GetRequiredValue(_client));
        var node = _programs.AddTo(_upgrade.AddTo(Name(parsed, driver), parsed), parsed);
        PlanPrograms.Locate(plan, node);
        var request = new RolloutRequest
        {
            Plan = plan,
            Driver = driver,
            Engines = engines,
            Subject = known.RecordIn(node) with
            {
                Client = client == ClientNames.Strict ? null : client,
            },
            Archive = _archive.Read(parsed),
            Client = ClientNames.Parse(client),
            BasePort = parsed.GetValue(_basePort),
            Keep = parsed.GetValue(_keep),
            DiscardsDisks = parsed.GetValue(_discardDisks),
            KnownIssues = known,
            IsVerbose = parsed.GetValue(_verbose),
            Compacts = !parsed.GetValue(_noCompact),
            Store = parsed.GetRequiredValue(_store),
            Name = name,
        };
        return request with { KnownIssues = BugTrials.AddTo(request, parsed.InvocationConfiguration.Output) };
    }

    private RunSubject Name(ParseResult parsed, DriverChoice driver) => ProjectOptions.RecordIn(
        Subjects.Name(driver.Driver, parsed.GetValue(_nodeBinary), parsed.GetValue(_image), parsed.GetValue(_commit)),
        parsed);

    public static Option<bool> CreateVerboseOption() => new("--verbose")
    {
        Description = "Prints the whole of summary.txt before the verdict, and during a run a progress line every second.",
    };
}
