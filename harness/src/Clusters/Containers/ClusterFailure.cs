using Docker.DotNet;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Translates container setup errors into one-line messages with a cause and a remedy.</summary>
internal static class ClusterFailure
{
    /// <summary>Wraps a known failure in a descriptive exception. Returns null for other failures.</summary>
    public static ClusterException? Explain(Exception failure, DockerClusterOptions options) => failure switch
    {
        EngineException { Status: not null } => Refused(failure.Message, failure, options),
        DockerApiException refusal => Refused(EngineException.MessageOf(refusal.ResponseBody) ?? refusal.Message, failure, options),
        ElastickvException { NeedsOpenPorts: true } => new ClusterException(
            "the nodes' ports have no authentication, and would open on all interfaces of the Docker Engine at "
            + $"{options.Engine}: add {OpenPorts.Option} if you trust its network, or use a local Engine.",
            failure),
        ElastickvException => new ClusterException($"{failure.Message}: name another image with --image, or free networks with docker network prune.", failure),
        IOException or UnauthorizedAccessException => new ClusterException($"the run's folder {options.RunDirectory} cannot be prepared: {failure.Message}", failure),
        _ => null,
    };

    private static ClusterException Refused(string message, Exception cause, DockerClusterOptions options) =>
        options.BasePort is { } port && (message.Contains("port is already allocated", StringComparison.Ordinal) || message.Contains("address already in use", StringComparison.Ordinal))
            ? new ClusterException($"a port in the range of --base-port {port} is in use on the Docker Engine's host ({message}): choose another --base-port, or leave it out.", cause)
            : new ClusterException($"the Docker Engine at {options.Engine} rejected a request: {message}", cause);
}
