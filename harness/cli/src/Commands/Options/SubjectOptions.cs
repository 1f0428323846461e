using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The options that select the node under test, for commands that start several clusters.</summary>
internal sealed class SubjectOptions
{
    private readonly Option<string?> _driver = new("--driver")
    {
        Description = "How nodes are started: docker or process; a campaign also takes docker,process. [default: docker if a Docker Engine has this build's images]",
    };

    private readonly Option<string?> _nodeBinary = new("--node-binary") { Description = "The node under test, as an executable. [default: elastickv-node beside this executable]" };
    private readonly Option<string?> _image = new("--image")
    {
        Description = "The node under test, as an image whose entry point or command is the node."
    };
    private readonly Option<string?> _commit = ClusterOptions.Commit();

    private readonly UpgradeOption _upgrade = new();
    private readonly ProgramOption _programs = new();

    public IEnumerable<Option> All => [_driver, _nodeBinary, _image, _upgrade.Option, _commit, _programs];

    /// <summary>Resolves the node under test for each selected driver.</summary>
    /// <param name="recorded">The fallback if the options name no node; null for the reference node.</param>
    /// <exception cref="BadInputException">The options conflict, or a program is missing.</exception>
    public async Task<ImmutableArray<CampaignSubject>> ReadAsync(ParseResult parsed, RunSubject? recorded, CancellationToken stop)
    {
        var (drivers, binary, image) = (parsed.GetValue(_driver), parsed.GetValue(_nodeBinary), parsed.GetValue(_image));
        var isTyped = ProjectOptions.IsOnCommandLine(parsed, _nodeBinary) || ProjectOptions.IsOnCommandLine(parsed, _image);
        if (!isTyped && recorded is not null
            && (!recorded.IsNamed || recorded.Node is not ['/', ..] || File.Exists(recorded.Node)))
            (binary, image) = (null, null);
        if (recorded is { IsNamed: true } && binary is null && image is null && (drivers ?? recorded.Driver) == recorded.Driver)
            (binary, image) = recorded.Driver == RunSubject.DockerDriver ? ((string?)null, recorded.Node) : (recorded.Node, (string?)null);
        if (binary is not null && !File.Exists(binary))
            throw new BadInputException($"--node-binary {binary}: there is no such file.");
        var subjects = ImmutableArray.CreateBuilder<CampaignSubject>();
        if (binary is null && image is null)
            drivers ??= recorded?.Driver ?? _upgrade.ImpliedDriver(parsed) ?? AgainstOptions.ImpliedByBase(parsed);
        foreach (var driver in drivers?.Split(',').Distinct(StringComparer.Ordinal) ?? [null])
        {
            var choice = await DriverFinder.FindAsync(new DriverRequest(driver, binary, image), stop);
            var node = _programs.AddTo(Subjects.Name(choice.Driver, binary, image, parsed.GetValue(_commit)), parsed);
            node = _upgrade.AddTo(
                node with { Previous = recorded?.Driver == node.Driver ? recorded.Previous : null }, parsed);
            node = ProjectOptions.RecordIn(node, parsed);
            subjects.Add(new CampaignSubject(choice, await NodeSupport.ProbeMachineAsync(choice.Driver, stop), node));
        }

        return subjects.ToImmutable();
    }
}
