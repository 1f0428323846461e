using System.CommandLine;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Bench;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The options that make <c>bench node</c> check performance against budgets and return a verdict.</summary>
internal sealed class NodeVerdictOptions(Option binaryOption, Option clientsOption, Option secondsOption)
{
    private readonly NodeSetupOptions _setup = new();

    private readonly Option<bool> _verdict = new("--verdict")
    {
        Description = $"Compares encrypted with clear, by default with {CostRequest.DefaultClients} clients. Every "
            + "option below implies it. Exit codes: 0 all budgets kept, 1 one exceeded, 2 unknown.",
    };

    private readonly Option<string?> _against = new(DriverRequest.AgainstOption)
    {
        Description = "Compares the node with this base build instead. Both are encrypted.",
        HelpName = "BINARY|IMAGE",
    };

    private readonly Option<string?> _image = new("--image") { Description = "The image to measure." };

    private readonly CostDurationOption _duration = new("--duration");

    private readonly CostBudgetOption _budgets = new("--budget");

    private readonly Option<string?> _output = new("--output")
    {
        Description = "Folder for cost.json, cost.svg and cost.bench. [default: jepsen-cost]",
    };

    public IEnumerable<Option> All =>
    [
        _verdict, _against, _image, _duration, _budgets, _output,
        .. _setup.All.Where(option => option.Name is "--defect" or "--node-arg" or "--node-env" or "--no-encryption"),
    ];

    public bool IsRequested(ParseResult parsed) =>
        parsed.GetValue(_verdict) || All.Any(option => option != _verdict && IsGiven(parsed, option));

    /// <exception cref="BadInputException">An option has a value that cannot be used.</exception>
    public async Task<int> RunAsync(ParseResult parsed, NodeBenchOptions options, CancellationToken stop)
    {
        var binary = IsGiven(parsed, binaryOption) ? options.NodeBinary : null;
        var clients = IsGiven(parsed, clientsOption) ? options.Clients : CostRequest.DefaultClients;
        var request = Read(parsed, binary) with { Clients = clients, ValueBytes = options.ValueBytes };
        if (IsGiven(parsed, secondsOption))
            throw new BadInputException("--seconds does not apply to a verdict: use --duration.");
        if (request is { Base: null, Settings.Unencrypted: true })
            throw new BadInputException("--no-encryption leaves nothing to compare: add --against, or leave it out.");
        if (parsed.GetValue(_image) is { } image)
            await DriverFinder.FindAsync(new DriverRequest(Driver: null, binary, image), stop);
        var folder = OutputFolder.CreateNamed(parsed.GetValue(_output) ?? "jepsen-cost");
        var output = parsed.InvocationConfiguration.Output;
        var report = await new CostComparison(request, output).RunAsync(folder, stop);
        output.WriteLine($"Details: cost.json, cost.svg and cost.bench in {folder}");
        VerdictLine.List(report.Status.ToString().ToUpperInvariant(), report.Describe()).ForEach(output.WriteLine);
        return report.Status switch
        {
            BudgetStatus.Kept => ExitCode.Valid,
            BudgetStatus.Exceeded => ExitCode.Invalid,
            _ => ExitCode.Unknown,
        };
    }

    private static bool IsGiven(ParseResult parsed, Option option) => parsed.GetResult(option) is { Implicit: false };

    private CostRequest Read(ParseResult parsed, string? binary)
    {
        var (image, against) = (parsed.GetValue(_image), parsed.GetValue(_against));
        var driver = image is null ? Driver.Process : Driver.Docker;
        if (against is not null && File.Exists(against) != (driver == Driver.Process))
            throw new BadInputException($"--against {against} must be an image with --image, and else a file.");
        var other = against is null ? null : Subjects.Name(driver, against, against, commit: null);
        var request = new CostRequest(Subjects.Name(driver, binary, image, commit: null), other, _setup.Read(parsed));
        return request with
        {
            Duration = _duration.Read(parsed),
            Measures = _budgets.Read(parsed, request.Measures),
        };
    }
}
