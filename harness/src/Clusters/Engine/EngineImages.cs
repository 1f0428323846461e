using System.Formats.Tar;
using Docker.DotNet;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>Pulls and builds images. These calls have no timeout of their own.</summary>
internal sealed class EngineImages(DockerClient docker)
{
    /// <exception cref="EngineException">The Engine or the registry reports an error.</exception>
    public async Task PullAsync(string image, AuthConfig? credentials, CancellationToken cancellationToken)
    {
        // Without a tag or a digest, the Engine would pull every tag of the repository.
        var reference = image.Split('/')[^1].Contains(':', StringComparison.Ordinal) ? image : $"{image}:latest";
        var messages = new Messages();
        await docker.Images.CreateImageAsync(
            new ImagesCreateParameters { FromImage = reference }, credentials ?? new AuthConfig(), messages, cancellationToken);
        messages.ThrowIfFailed();
    }

    /// <summary>Builds an image from a Dockerfile that copies no files.</summary>
    /// <exception cref="EngineException">The build fails.</exception>
    public async Task BuildAsync(string image, Stream dockerfile, string baseImage, CancellationToken cancellationToken)
    {
        using var context = new MemoryStream();
        await using (var writer = new TarWriter(context, TarEntryFormat.Ustar, leaveOpen: true))
        {
            var entry = new UstarTarEntry(TarEntryType.RegularFile, "Dockerfile") { DataStream = dockerfile };
            await writer.WriteEntryAsync(entry, cancellationToken);
        }

        context.Position = 0;
        var parameters = new ImageBuildParameters
        {
            Tags = [image],
            BuildArgs = new Dictionary<string, string>(StringComparer.Ordinal) { ["BASE_IMAGE"] = baseImage },
            NoCache = true,
            ForceRemove = true,
        };
        var messages = new Messages();
        await docker.Images.BuildImageFromDockerfileAsync(
            parameters, context, [], new Dictionary<string, string>(StringComparer.Ordinal), messages, cancellationToken);
        messages.ThrowIfFailed();
    }

    /// <summary>
    /// Records the first error in a progress stream. Docker responds with 200 immediately and reports later failures
    /// there.
    /// </summary>
    private sealed class Messages : IProgress<JSONMessage>
    {
        private string? _error;

        public void Report(JSONMessage value) => _error ??= value.Error?.Message;

        public void ThrowIfFailed()
        {
            if (_error is not null)
                throw new EngineException(_error.Trim().ReplaceLineEndings(" "));
        }
    }
}
