using System.Net;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Clusters.Local;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Creates a cluster of processes or containers, together with the key service that it asks for.</summary>
internal static class Drivers
{
    public static Task<ICluster> CreateAsync(ProcessClusterOptions options, CancellationToken stop) =>
        CreateAsync(options.Tuning, options.RunDirectory, stop: stop, create: async service =>
        {
            var served = service is null ? options : options with
            {
                Tuning = service.Configure(options.Tuning, options.NodeCount),
                Environment = await service.OpenGateAsync(IPAddress.Loopback),
            };
            return await ProcessCluster.CreateAsync(served, TimeProvider.System, stop);
        });

    public static Task<ICluster> CreateAsync(DockerClusterOptions options, CancellationToken stop) =>
        CreateAsync(options.Tuning, options.RunDirectory, stop: stop, create: async service =>
        {
            var served = service is null ? options : options with
            {
                Tuning = service.Configure(options.Tuning, options.NodeCount),
                OpenService = service.OpenGateAsync,
            };
            return await DockerCluster.CreateAsync(served, TimeProvider.System, stop);
        });

    private static async Task<ICluster> CreateAsync(
        NodeTuning tuning, string folder, Func<KeyServiceHost?, Task<ICluster>> create, CancellationToken stop)
    {
        if (tuning is not { KekService: { } kind, Unencrypted: false })
            return await create(null);
        var service = await KeyServiceHost.StartAsync(kind, stop);
        try
        {
            service.SaveToken(folder);
            return new KeyServiceCluster(await create(service), service, folder);
        }
        catch
        {
            await service.DisposeAsync();
            throw;
        }
    }
}
