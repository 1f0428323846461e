using System.CommandLine;
using System.Diagnostics;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Builds;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>twins</c>: sends the same requests to two clusters and compares the responses.</summary>
internal sealed class TwinsCommand
{
    private const string Summary = "Send the same Redis, DynamoDB, SQS and S3 requests to an encrypted and a clear "
        + "cluster, or to two builds, and compare the answers. Two builds also get the same admin calls.";

    private const string Details = """
        Each difference is shrunk to a few requests, and confirmed on two new clusters. Encryption may change no answer.
        A candidate may, unless it stops answering, has a server error, or a model or redis-server sides with the base.
        An exit of a node fails too, unless it is a known issue. A listed wrong answer that becomes right is a fix.
        Exit codes: 0 no difference fails, 1 one does, 2 unknown.
        """;

    private static readonly TimeSpan Slack = TimeSpan.FromMinutes(10);

    private readonly Option<string?> _binary = new("--node-binary")
    {
        Description = "The binary to test. [default: the reference node]",
    };

    private readonly Option<string?> _image = new("--image") { Description = "The image to test." };

    private readonly Option<string?> _against = new(DriverRequest.AgainstOption)
    {
        Description = "Compares the node with this base build. Both are encrypted.",
        HelpName = "BINARY|IMAGE",
    };

    private readonly Option<string?> _protocols = new("--protocol")
    {
        Description = $"Some of {string.Join(',', RequestTable.Protocols)}. [default: all]",
    };

    private readonly Option<string?> _duration = new("--duration")
    {
        Description = "How long to send requests. Every row is sent once, even if that takes longer. "
            + "[default: 25s, or 3m with --against]",
    };

    private readonly Option<string?> _budget = new("--budget")
    {
        Description = "Time limit of the whole command. [default: twice the announced time, and 10m more]",
    };

    private readonly Option<ulong?> _seed = new("--seed") { Description = "Decides the requests. [default: 1]" };

    private readonly Option<string?> _output = new("--output")
    {
        Description = "Folder for twins.txt, twins.json and files for repro. [default: jepsen-twins]",
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Prints each row of --requests, or else of the shipped tables, as it would be sent, and exits.",
    };

    private readonly Option<bool> _nightly = new("--nightly")
    {
        Description = "Sends what the nightly does: also the slow sections, those that depend on the stored layout, "
            + "and the rows under each optional setting. That may take five minutes more than --duration.",
    };

    private readonly TwinOptions _twins = new();
    private readonly RequestsOption _requests = new();
    private readonly NodeSetupOptions _setup = new();
    private readonly KnownIssueOptions _known = new();

    private IEnumerable<Option> All =>
    [
        _binary, _image, _against, _protocols, _duration, _budget, _seed, _output, _nightly, _dryRun, _requests,
        .. _twins.All,
        .. _known.All.Where(option => option.Name is "--known-issues" or "--drop-known"),
        .. _setup.All.Where(option =>
            option.Name is "--defect" or "--node-arg" or "--node-env" or "--no-encryption" or "--kek-service"
                or NodeSetupOptions.FeaturesOption or "--admin-binary"),
    ];

    public static DetailedCommand Create()
    {
        var (twins, command) = (new TwinsCommand(), new DetailedCommand("twins", Summary, Details));
        foreach (var option in twins.All)
            command.Add(option);
        command.SetAction(twins.RunAsync);
        return command;
    }

    private static IEnumerable<string> ListRows(TwinRequest request) =>
        from table in request.Tables
        from section in table.Sections
        let draw = new RequestDraw(table, new SeededRandom(request.Seed))
        from row in section.Value.Rows
        where row.Origin is not null || request.Added.Count == 0
        from line in PasteText.Format(new RequestSequence(table, [draw.Fill(row)]))
        select $"{row.Origin?.File ?? table.Protocol}:{(row.Origin is { } at ? $"{at.Line}" : section.Key)}: {line}";

    /// <summary>Tries the bugs whose avoidance changes what is sent, or how the nodes are started.</summary>
    private static async Task<TwinRequest> ConfirmAsync(
        TwinRequest request, string folder, TimeSpan budget, TextWriter output, CancellationToken stop)
    {
        var driver = request.Node.Driver == RunSubject.DockerDriver ? Driver.Docker : Driver.Process;
        var subject = new CampaignSubject(new(driver, "as the comparison"), MachineAbilities.OfProcesses, request.Node)
        {
            Setup = request.Setup,
            Known = request.Catalogue,
        };
        var store = Directory.Exists(StoreLocation.Default) ? StoreLocation.Default : folder;
        using var queue = MachineQueue.Open(budget, store, output, stop);
        var known = await BugTrials.PrepareAsync(
            subject.CreateTrialRequest(store),
            issue => issue.Avoid is { Commands.IsEmpty: false } or { NodeArgs.IsEmpty: false }
                or { NodeEnv.IsEmpty: false },
            queue,
            output,
            stop);
        return request with { Catalogue = known, Setup = (subject with { Known = known }).SetupFor(scenario: null) };
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        var (request, output) = (Read(parsed), parsed.InvocationConfiguration.Output);
        if (parsed.GetValue(_dryRun))
        {
            TableReader.AddExtendedSections(request.Added.Count == 0 ? request.Tables : []);
            foreach (var line in ListRows(request))
                output.WriteLine(PrintableText.Of(TwinDifference.Shorten(line)));
            return ExitCode.Valid;
        }

        if (request is { Base: null, Settings.Unencrypted: true })
            throw new BadInputException("--no-encryption leaves nothing to compare: add --against, or leave it out.");
        if (request is { Base: null, Tables: [{ Protocol: RequestTable.Admin }] })
            throw new BadInputException("admin calls are only compared between two builds: add --against.");
        if (parsed.GetValue(_image) is { } image)
            await DriverFinder.FindAsync(new DriverRequest(Driver: null, parsed.GetValue(_binary), image), stop);
        var folder = OutputFolder.CreateNamed(parsed.GetValue(_output) ?? "jepsen-twins");
        LifeLog.Clear(folder);
        JournalFiles.Clear(folder);
        ActiveTrial.Current.Journal.KeepIn(folder);
        output = TextWriter.Synchronized(output);
        var budget = parsed.GetValue(_budget) is { } text ? Budget.Parse(text) : Slack + (2 * request.ExpectedDuration);
        var clock = Stopwatch.StartNew();
        request = await ConfirmAsync(request, folder, budget, output, stop);
        using var queue = MachineQueue.Open(budget, folder, output, stop, clock.Elapsed);
        var session = new TwinSession(request, folder, queue, output);
        TwinReport report;
        await using (QueueProgress.Start(session.Progress, request.ExpectedDuration, queue))
            report = await session.RunAsync(queue.End);
        output.WriteLine(report.FormatHeadline());
        return ExitCode.Of(report.Verdict);
    }

    private TwinRequest Read(ParseResult parsed)
    {
        var (image, against) = (parsed.GetValue(_image), parsed.GetValue(_against));
        var driver = image is null ? Driver.Process : Driver.Docker;
        if (against is not null && File.Exists(against) != (driver == Driver.Process))
            throw new BadInputException($"--against {against} must be an image with --image, and else a file.");
        var protocols = parsed.GetValue(_protocols)?.Split(',') ?? RequestTable.Protocols;
        if (protocols.Except(RequestTable.Protocols).FirstOrDefault() is { } unknown)
            throw new BadInputException($"--protocol {unknown} is unknown: use redis, dynamodb, sqs, s3 or admin.");
        var node = Subjects.Name(driver, parsed.GetValue(_binary), image, commit: null);
        var known = _known.Read(parsed);
        var files = _requests.Read(parsed);
        files.WarnOfUnsent([], parsed.InvocationConfiguration.Output);
        var request = _twins.Read(
            parsed,
            files,
            node,
            against is null ? null : Subjects.Name(driver, against, against, commit: null),
            _setup.Read(parsed));
        foreach (var warning in NamedBuilds.ListWarnings())
            parsed.InvocationConfiguration.Output.WriteLine(ErrorLine.Of($"Warning: {warning}"));
        return request with
        {
            Tables = [.. request.Tables.Where(table => protocols.Contains(table.Protocol))],
            Duration = parsed.GetValue(_duration) is { } text ? Budget.Parse(text, _duration.Name) : request.Duration,
            Known = known.Issues,
            Catalogue = known,
            FindRequests = new ReproFiles(known).FindRequests,
            SendsAll = parsed.GetValue(_nightly),
            Seed = parsed.GetValue(_seed) ?? request.Seed,
        };
    }
}
