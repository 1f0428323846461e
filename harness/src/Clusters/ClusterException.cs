namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Thrown when the cluster cannot be set up. The message gives the cause and remedy in one line; the CLI exits with
/// code 254.
/// </summary>
internal sealed class ClusterException : Exception
{
    public ClusterException(string message)
        : base(message)
    {
    }

    public ClusterException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}
