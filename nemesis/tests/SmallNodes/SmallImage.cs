using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Images;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

/// <summary>An image of <see cref="SmallNode"/>s that use datagrams: this assembly and its runtime.</summary>
internal static class SmallImage
{
    public const string Name = "elastickv-jepsen-test/small";

    public static async Task<IFutureDockerImage> CreateAsync(EngineClient engine)
    {
        using var context = new TestFolder();
        Copy(AppContext.BaseDirectory, context.At("small"));
        var runtime = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "../../.."));
        foreach (var part in (string[])["host", "shared"])
            Copy(Path.Combine(runtime, part), context.At("dotnet", part));
        File.Copy(Path.Combine(runtime, "dotnet"), context.At("dotnet", "dotnet"));
        await File.WriteAllTextAsync(context.At("Dockerfile"), $"""
            FROM {DockerClusterOptions.DefaultImage}
            COPY dotnet /dotnet
            COPY small /small
            ENV {SmallNode.DatagramVariable}=yes
            ENTRYPOINT ["/dotnet/dotnet", "/small/{Path.GetFileName(TestProgram.Path)}.dll"]
            """);
        var image = new ImageFromDockerfileBuilder()
            .WithDockerEndpoint(engine.Endpoint)
            .WithName(Name)
            .WithDockerfileDirectory(context.Path)
            .WithCleanUp(false)
            .Build();
        await image.CreateAsync();
        return image;
    }

    private static void Copy(string from, string to)
    {
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }
}
