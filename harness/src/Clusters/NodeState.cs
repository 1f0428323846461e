namespace Elastickv.Jepsen.Harness.Clusters;

public enum NodeState
{
    /// <summary>Never started, killed, or exited by itself.</summary>
    Stopped,
    Running,
    Paused,
}
