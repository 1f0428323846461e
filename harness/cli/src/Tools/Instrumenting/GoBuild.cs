using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Cli.Tools.Instrumenting;

/// <summary>
/// Builds a Go program with a hook before each statement. The instrumenter is itself compiled with the user's Go
/// toolchain.
/// </summary>
/// <param name="Source">The folder in which <c>go build</c> runs.</param>
/// <param name="Output">The binary to write.</param>
/// <param name="Skip">A regular expression for the files that get no points; empty for none.</param>
/// <param name="Arguments">The flags and the package of <c>go build</c>.</param>
internal sealed record GoBuild(string Source, string Output, string Skip, IReadOnlyList<string> Arguments)
{
    public const string PlainCommand = "go build";

    private const string Resources = "instrumenter/";
    private const string InstallGo = "install Go 1.21 or later, and put it on the PATH";

    private static readonly (string Flag, string Remedy)[] Refused =
    [
        ("o", "name the binary with --output"),
        ("C", "name the folder with --source"),
    ];

    /// <summary>
    /// Environment overrides that build the instrumenter for the host, even when the node is cross-compiled.
    /// </summary>
    private static readonly Dictionary<string, string> Host = new(StringComparer.Ordinal)
    {
        ["GOOS"] = "",
        ["GOARCH"] = "",
        ["GOFLAGS"] = "",
    };

    /// <summary>The shell command that stands for <c>go build</c>.</summary>
    public string Command { get; init; } = PlainCommand;

    /// <summary>The variables of every call of Go, as <c>NAME=VALUE</c>.</summary>
    public IReadOnlyList<string> Variables { get; init; } = [];

    /// <summary>Whether the checkout's tools are built too, beside the binary and without points.</summary>
    public bool HasTools { get; init; }

    /// <exception cref="BadInputException">There is no Go, or the program cannot be built.</exception>
    public async Task RunAsync(TextWriter output, CancellationToken stop)
    {
        Validate();
        using var work = TemporaryFolder.Create("instrument");
        List<KeyValuePair<string, string>> variables = [.. Variables.Select(ParseVariable), new("GOTMPDIR", work.Path)];
        var instrumenter = Path.Combine(work.Path, "instrumenter");
        var sources = await ExtractAsync(work.Path, stop);
        output.WriteLine(ErrorLine.Of($"instrumenting {Path.GetFullPath(Source)} for {Command}"));
        await using var waiting = Heartbeat.Start("building", output, seconds: 15);

        // The checkout's go.mod chooses the toolchain, whose parser knows the syntax of the checkout.
        var compiled = await new ExternalTool("go", Source, InstallGo) { Variables = [.. variables, .. Host] }
            .RunAsync(["build", "-o", instrumenter, .. sources], _ => { }, stop);
        if (compiled is not null)
            throw new BadInputException($"go cannot compile the instrumenter ({compiled}): {InstallGo}.");
        var failure = await new ExternalTool(instrumenter, Source, "set TMPDIR to a folder that allows programs")
        {
            Variables = variables,
        }.RunAsync(
            [work.Path, Path.GetFullPath(Output), Skip, Command, .. Arguments],
            line => output.WriteLine(ErrorLine.Of(line)),
            stop);
        if (failure is not null)
            throw new BadInputException($"{failure}.");
        foreach (var tool in HasTools ? [AdminTool.Name, SnapshotTool.Name] : (string[])[])
            await BuildToolAsync(tool, new ExternalTool("go", Source, InstallGo) { Variables = variables }, stop);
    }

    private static KeyValuePair<string, string> ParseVariable(string text) =>
        text.Split('=', 2) is [[_, ..] name, var value]
            ? new(name, value)
            : throw new BadInputException($"--go-env {text} is not a variable: write NAME=VALUE.");

    private async Task BuildToolAsync(string tool, ExternalTool go, CancellationToken stop)
    {
        var package = $"./{RepositoryPaths.Tools}/{tool}";
        var binary = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(Output))!, tool);
        if (Directory.Exists(Path.Combine(Source, package))
            && await go.RunAsync(["build", "-o", binary, package], _ => { }, stop) is { } failure)
            throw new BadInputException($"go cannot build {package} ({failure}): correct it, or leave out --tools.");
    }

    /// <summary>Extracts the instrumenter's embedded sources and returns its top-level Go files.</summary>
    private static async Task<string[]> ExtractAsync(string folder, CancellationToken stop)
    {
        var assembly = typeof(GoBuild).Assembly;
        Directory.CreateDirectory(Path.Combine(folder, "runtime"));
        foreach (var name in assembly.GetManifestResourceNames())
        {
            if (!name.StartsWith(Resources, StringComparison.Ordinal))
                continue;
            await using var source = assembly.GetManifestResourceStream(name)!;
            await using var file = File.Create(Path.Combine(folder, name[Resources.Length..]));
            await source.CopyToAsync(file, stop);
        }

        return Directory.GetFiles(folder, "*.go");
    }

    private void Validate()
    {
        if (!Directory.Exists(Source))
            throw new BadInputException($"--source {Source} is not a folder: name the checkout of the node.");
        if (Output.Length == 0 || Directory.Exists(Output))
            throw new BadInputException($"--output {Output} is not a file: name the binary to write.");
        var flags = Arguments.Where(word => word.StartsWith('-')).Select(word => word.TrimStart('-').Split('=')[0]);
        foreach (var (flag, remedy) in Refused.Where(refused => flags.Contains(refused.Flag, StringComparer.Ordinal)))
            throw new BadInputException($"-{flag} cannot be passed to go build: {remedy}.");
    }
}
