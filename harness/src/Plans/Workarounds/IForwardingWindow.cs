namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>
/// Controls when canary writes may go through followers, while all other writes go to the leader. Thread-safe.
/// </summary>
internal interface IForwardingWindow
{
    /// <summary>Whether canary writes may currently be sent to a follower.</summary>
    bool IsOpen { get; }

    void BeginWrite();

    void EndWrite(bool isAcknowledged);
}
