using Docker.DotNet.Models;
using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Configurations;

namespace Testcontainers.Elastickv;

/// <summary>Builds a cluster's containers, with no privileges, <c>json-file</c> logging and no health check.</summary>
internal sealed class NodeContainerBuilder : ContainerBuilder<NodeContainerBuilder, NodeContainer, ContainerConfiguration>
{
    /// <param name="part">The suffix of the container's name.</param>
    public NodeContainerBuilder(ClusterConfiguration cluster, string image, string part)
        : this(new ContainerConfiguration())
    {
        DockerResourceConfiguration = Init()
            .WithImage(image)
            .WithName($"{cluster.Name}-{part}")
            .WithDockerEndpoint(cluster.Endpoint)
            .WithLogger(cluster.Logger)
            .WithCleanUp(cluster.CleansUp)
            .WithLabel(cluster.Labels)
            .WithCreateParameterModifier(Harden)
            .DockerResourceConfiguration;
    }

    private NodeContainerBuilder(ContainerConfiguration configuration)
        : base(configuration) => DockerResourceConfiguration = configuration;

    protected override ContainerConfiguration DockerResourceConfiguration { get; }

    public override NodeContainer Build()
    {
        Validate();
        return new NodeContainer(DockerResourceConfiguration);
    }

    protected override NodeContainerBuilder Clone(IResourceConfiguration<CreateContainerParameters> resourceConfiguration) =>
        Merge(DockerResourceConfiguration, new ContainerConfiguration(resourceConfiguration));

    protected override NodeContainerBuilder Clone(IContainerConfiguration resourceConfiguration) =>
        Merge(DockerResourceConfiguration, new ContainerConfiguration(resourceConfiguration));

    protected override NodeContainerBuilder Merge(ContainerConfiguration oldValue, ContainerConfiguration newValue) => new(new ContainerConfiguration(oldValue, newValue));

    /// <summary>
    /// Drops privileges, selects <c>json-file</c> logging, and disables the health check, which would compete with the
    /// node for CPU.
    /// </summary>
    private static void Harden(CreateContainerParameters container)
    {
        container.Healthcheck = new HealthcheckConfig { Test = ["NONE"] };
        container.HostConfig!.CapDrop = ["ALL"];
        container.HostConfig.SecurityOpt = ["no-new-privileges"];
        container.HostConfig.LogConfig = new LogConfig { Type = "json-file" };
    }
}
