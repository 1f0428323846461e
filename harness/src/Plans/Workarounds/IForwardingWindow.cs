namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>A workaround under which writes go to the leader, except canary writes at times. Thread-safe.</summary>
internal interface IForwardingWindow
{
    /// <summary>Whether a follower may get such a write now.</summary>
    bool IsOpen { get; }

    void BeginWrite();

    void EndWrite(bool isAcknowledged);
}
