namespace Testcontainers.Elastickv;

/// <summary>Thrown when a cluster cannot be created with the given configuration. The message is one line.</summary>
public sealed class ElastickvException : Exception
{
    public ElastickvException()
    {
    }

    public ElastickvException(string message)
        : base(message)
    {
    }

    public ElastickvException(string message, Exception innerException)
        : base(message, innerException)
    {
    }

    /// <summary>Whether the cluster was refused because it would open its ports on all interfaces.</summary>
    internal bool NeedsOpenPorts { get; init; }
}
