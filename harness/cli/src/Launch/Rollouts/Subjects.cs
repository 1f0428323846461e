using System.Reflection;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Harness.Clusters.Builds;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

internal static class Subjects
{
    private const string Sha256 = "sha256:";

    /// <summary>The suite's version and commit.</summary>
    public static string SuiteVersion { get; } =
        typeof(Subjects).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "an unknown build";

    /// <summary>
    /// Identifies a node by path or image name and commit, without a digest. A null binary or image means the reference
    /// node.
    /// </summary>
    public static RunSubject Name(Driver driver, string? binary, string? image, string? commit)
    {
        var subject = driver == Driver.Docker
            ? new RunSubject(RunSubject.DockerDriver, image ?? DockerClusterOptions.DefaultImage) { IsNamed = image is not null }
            : new RunSubject(
                RunSubject.ProcessDriver,
                binary is { Length: > 0 } ? Path.GetFullPath(binary) : binary ?? NodeBinary.Default)
            {
                IsNamed = binary is not null
            };
        if (driver == Driver.Process)
            NamedBuilds.Pin(subject.Node);
        commit ??= driver == Driver.Docker ? NodeCommit.OfImage(subject.Node) : NodeCommit.OfBinary(subject.Node);
        var isModified = driver == Driver.Process && commit is not null && NodeCommit.IsModified(subject.Node);
        return subject with { Commit = commit, IsModified = isModified, Suite = SuiteVersion };
    }

    /// <summary>Returns the build identity and node configuration that a run records.</summary>
    public static async Task<RunSubject> DescribeAsync(RolloutRequest request, CancellationToken stop)
    {
        var settings = request.Plan.Settings;
        var engine = request.Engines.Count > 0 ? request.Engines.First().Value : null;
        var subject = await InspectAsync(request.Subject, engine, stop);
        return subject with
        {
            RecordedOn = request.Recorded is { } recorded && SubjectText.Change(recorded, subject) is not null
                ? recorded with { RecordedOn = null }
                : null,
            Arguments = settings.Tuning.ExtraArguments,
            Variables = [.. settings.Tuning.ExtraVariables.Select(variable => $"{variable.Key}={variable.Value}")],
            Defect = settings.Defect,
            Previous = settings.Upgrades ? request.Subject.Previous : null,
        };
    }

    /// <summary>Adds the build's digest and, for an image, the commit from its labels.</summary>
    public static async Task<RunSubject> InspectAsync(RunSubject subject, EngineAddress? engine, CancellationToken stop)
    {
        if (subject.Driver != RunSubject.DockerDriver)
            return subject with { Digest = await DigestAsync(subject, engine, stop) };
        var image = await FindImageAsync(subject.Node, engine, stop);
        return subject with { Digest = image.Id, Commit = subject.Commit ?? NodeCommit.OfLabels(image.Labels) };
    }

    public static string Announce(Provenance tested) => PrintableText.Of($"testing {tested.Build}") + string.Concat(
        NamedBuilds.ListWarnings().Prepend(tested.Warning).OfType<string>()
            .Select(warning => $"\nWarning: {PrintableText.Of(warning)}"));

    /// <summary>The SHA-256 of the binary, or null if it is not there; or the id of the image, which is pulled if missing.</summary>
    /// <param name="engine">The Engine that has the image; null for the one that the environment names.</param>
    public static async Task<string?> DigestAsync(RunSubject subject, EngineAddress? engine, CancellationToken stop)
    {
        if (subject.Driver == RunSubject.DockerDriver)
            return (await FindImageAsync(subject.Node, engine, stop)).Id;

        // The reference node's executable is only a launcher, and is the same in every build.
        if (!subject.IsNamed && NodeBinary.Digest() is { } library)
            return Sha256 + library;
        if (NamedBuilds.Pin(subject.Node) is { } named)
            return Sha256 + named.Digest;
        if (!File.Exists(subject.Node))
            return null;
        await using var file = File.OpenRead(subject.Node);
        return Sha256 + Convert.ToHexStringLower(await SHA256.HashDataAsync(file, stop));
    }

    /// <summary>
    /// Returns the digest under which a build's results may be used again. That of a wrapper also covers the programs
    /// that it starts, or else is new in each command.
    /// </summary>
    public static async Task<string?> IdentifyAsync(
        RunSubject subject, EngineAddress? engine, CancellationToken stop) =>
        subject is { Driver: RunSubject.ProcessDriver, IsNamed: true } && NamedBuilds.Pin(subject.Node) is { } named
            ? Sha256 + named.Identity
            : await DigestAsync(subject, engine, stop);

    public static async Task<EngineImage> FindImageAsync(string name, EngineAddress? engine, CancellationToken stop)
    {
        using var client =
            await EngineClient.ConnectAsync(engine ?? EngineAddress.FromEnvironment(), TimeProvider.System, stop);
        return await new ImageSupply(client, Console.Error.WriteLine, TimeProvider.System).NodeAsync(name, stop);
    }
}
