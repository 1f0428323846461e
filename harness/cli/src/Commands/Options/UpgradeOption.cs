using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Builds;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary><c>--upgrade-from</c>: the build that the nodes begin on.</summary>
internal sealed class UpgradeOption
{
    public Option<string?> Option { get; } = new("--upgrade-from")
    {
        Description = "The previous build: a binary with processes, an image with Docker. Nodes begin on it, are upgraded one at a time, "
            + "and one is rolled back.",
        HelpName = "BINARY|IMAGE",
    };

    public bool IsGiven(ParseResult parsed) => parsed.GetValue(Option) is not null;

    /// <summary>Adds the <c>--upgrade-from</c> build to the subject, if given.</summary>
    /// <exception cref="BadInputException">It does not fit the driver.</exception>
    public RunSubject AddTo(RunSubject subject, ParseResult parsed) => (parsed.GetValue(Option), subject.Driver) switch
    {
        (null, _) => subject,
        (var file, RunSubject.ProcessDriver) => File.Exists(NamedBuilds.Locate(file))
            ? subject with { Previous = Path.GetFullPath(file) }
            : throw new BadInputException(
                $"--upgrade-from {file} is not a file: name a binary, or use --driver docker for an image."),
        (var image, _) => image.Length > 0 && !File.Exists(image)
            ? subject with { Previous = image }
            : throw new BadInputException(
                $"--upgrade-from {image} is not an image: name one, or use --driver process for a binary."),
    };

    /// <summary>Returns the process driver if <c>--upgrade-from</c> names a file, otherwise null.</summary>
    public string? ImpliedDriver(ParseResult parsed) =>
        File.Exists(parsed.GetValue(Option)) ? DriverRequest.Process : null;
}
