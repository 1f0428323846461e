using System.Reflection;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Cli.Rollouts;

/// <summary>Identifies the node under test.</summary>
internal static class Subjects
{
    private const string Sha256 = "sha256:";

    /// <summary>The suite's version and commit.</summary>
    public static string SuiteVersion { get; } =
        typeof(Subjects).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "an unknown build";

    /// <summary>Names the node without reading its content. A null binary or image stands for this build's.</summary>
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
        commit ??= driver == Driver.Docker ? NodeCommit.OfImage(subject.Node) : NodeCommit.OfBinary(subject.Node);
        return subject with { Commit = commit, Suite = SuiteVersion };
    }

    /// <summary>Everything that a run records of what it tests.</summary>
    public static async Task<RunSubject> DescribeAsync(RolloutRequest request, CancellationToken stop)
    {
        var settings = request.Plan.Settings;
        var engine = request.Engines.Count > 0 ? request.Engines.First().Value : null;
        return request.Subject with
        {
            Digest = await DigestAsync(request.Subject, engine, stop),
            Arguments = settings.Tuning.ExtraArguments,
            Variables = [.. settings.Tuning.ExtraVariables.Select(variable => $"{variable.Key}={variable.Value}")],
            Defect = settings.Defect,
            Previous = settings.Upgrades ? request.Subject.Previous : null,
        };
    }

    /// <summary>The SHA-256 of the binary, or null if it is not there; or the id of the image, which is pulled if missing.</summary>
    /// <param name="engine">The Engine that has the image; null for the one that the environment names.</param>
    public static async Task<string?> DigestAsync(RunSubject subject, EngineAddress? engine, CancellationToken stop)
    {
        if (subject.Driver == RunSubject.DockerDriver)
        {
            using var client = await EngineClient.ConnectAsync(engine ?? EngineAddress.FromEnvironment(), TimeProvider.System, stop);
            var supply = new ImageSupply(client, Console.Error.WriteLine, TimeProvider.System);
            return (await supply.NodeAsync(subject.Node, stop)).Id;
        }

        // The reference node's executable is only a launcher, and is the same in every build.
        if (!subject.IsNamed && NodeBinary.Digest() is { } library)
            return Sha256 + library;
        if (!File.Exists(subject.Node))
            return null;
        await using var file = File.OpenRead(subject.Node);
        return Sha256 + Convert.ToHexStringLower(await SHA256.HashDataAsync(file, stop));
    }
}
