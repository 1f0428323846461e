namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>The node rejects flags that the suite chose: an error of the suite, never a finding against the node.</summary>
public sealed class NodeFlagsException : Exception
{
    public NodeFlagsException()
    {
    }

    public NodeFlagsException(string message)
        : base(message)
    {
    }

    public NodeFlagsException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}
