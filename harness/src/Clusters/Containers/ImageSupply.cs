using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters.Builds;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Provides the images that a run needs and the Engine lacks: it pulls the node's image and builds the toolbox. An image
/// that the Engine has is never replaced.
/// </summary>
/// <param name="report">Receives progress lines.</param>
internal sealed class ImageSupply(EngineClient engine, Action<string> report, TimeProvider time)
{
    /// <summary>The environment variable that names another base image for the toolbox.</summary>
    internal const string BaseVariable = "ELASTICKV_JEPSEN_BASE_IMAGE";

    /// <summary>Images with this prefix are built locally. We do not own the name in any registry, so they are never pulled.</summary>
    private const string LocalPrefix = "elastickv-jepsen/";
    private const string LocalBase = LocalPrefix + "base";
    private const string DebianBase = "debian:bookworm-slim";

    private static readonly TimeSpan ReportInterval = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan TransferTimeout = TimeSpan.FromMinutes(30);

    /// <summary>Ensures that clusters starting concurrently build the toolbox image only once.</summary>
    private static readonly AsyncLock ToolboxLock = new();

    internal RegistryLogin Login { get; init; } = RegistryLogin.FromEnvironment;

    /// <summary>The image under test, pulled if it is missing.</summary>
    /// <exception cref="ClusterException">It is missing and cannot be pulled.</exception>
    public async Task<EngineImage> NodeAsync(string image, CancellationToken cancellationToken)
    {
        if (await engine.Resources.FindImageAsync(image, cancellationToken) is { } present)
            return NamedBuilds.PinImage($"{engine.Address}", image, present);
        if (IsLocal(image))
        {
            throw new ClusterException(
                $"the Docker Engine at {engine.Address} has no image {image}: build it with make images in a checkout, "
                + "run the reference node with --driver process, or name your own image with --image.");
        }

        const string Remedy = "check the name, and run docker login if the image is private";
        return NamedBuilds.PinImage($"{engine.Address}", image, await PullAsync(image, Remedy, cancellationToken));
    }

    /// <summary>
    /// Returns the toolbox image. If missing, it is built when named <c>elastickv-jepsen/…</c>, and pulled otherwise.
    /// </summary>
    /// <exception cref="ClusterException">It is missing and cannot be built.</exception>
    internal async Task<EngineImage> ToolboxAsync(string image, CancellationToken cancellationToken)
    {
        if (!IsLocal(image))
            return await NodeAsync(image, cancellationToken);
        using var held = await ToolboxLock.TakeAsync(cancellationToken);
        if (await engine.Resources.FindImageAsync(image, cancellationToken) is { } present)
            return present;
        var baseImage = await BaseAsync(cancellationToken);
        await using var dockerfile = typeof(ImageSupply).Assembly.GetManifestResourceStream("images/toolbox")!;
        return await ProvideAsync(
            image,
            $"building the image {image} from {baseImage}",
            $"the build installs iptables and iproute2 with apt; if that cannot work here, set {BaseVariable} to an image that has them",
            stop => engine.Images.BuildAsync(image, dockerfile, baseImage, stop),
            cancellationToken);
    }

    private static bool IsLocal(string image) => image.StartsWith(LocalPrefix, StringComparison.Ordinal);

    private async Task<string> BaseAsync(CancellationToken cancellationToken)
    {
        string[] candidates = Environment.GetEnvironmentVariable(BaseVariable) is { Length: > 0 } named
            ? [named]
            : [LocalBase, DebianBase];
        foreach (var candidate in candidates)
        {
            if (await engine.Resources.FindImageAsync(candidate, cancellationToken) is not null)
                return candidate;
        }

        var remedy = $"the toolbox is built from it; set {BaseVariable} to a Debian or Ubuntu image that the Engine can get";
        if (IsLocal(candidates[^1]))
            throw new ClusterException($"the Docker Engine at {engine.Address} has no image {candidates[^1]}: {remedy}.");
        await PullAsync(candidates[^1], remedy, cancellationToken);
        return candidates[^1];
    }

    private Task<EngineImage> PullAsync(string image, string remedy, CancellationToken cancellationToken) => ProvideAsync(
        image,
        $"pulling the image {image}",
        remedy,
        async stop => await engine.Images.PullAsync(image, await Login.FindAsync(image, stop), stop),
        cancellationToken);

    private async Task<EngineImage> ProvideAsync(
        string image, string activity, string remedy, Func<CancellationToken, Task> transfer, CancellationToken cancellationToken)
    {
        report(activity);
        using var timeout = new CancellationTokenSource(TransferTimeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            var start = time.GetTimestamp();
            await using (time.CreateTimer(_ => ReportProgress(activity, start), null, ReportInterval, ReportInterval))
                await transfer(either.Token);
            return await engine.Resources.FindImageAsync(image, cancellationToken)
                ?? throw new EngineException("the Engine reported no error, but does not have the image");
        }
        catch (EngineException e) when (!engine.Lost.IsCancellationRequested)
        {
            throw new ClusterException($"{activity} failed ({e.Message}): {remedy}.", e);
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ClusterException($"{activity} took more than {TransferTimeout.TotalMinutes:0} minutes: check the Engine's network.", e);
        }
    }

    private void ReportProgress(string activity, long start) =>
        report(string.Create(CultureInfo.InvariantCulture, $"still {activity} ({time.GetElapsedTime(start).TotalSeconds:0} s)"));
}
