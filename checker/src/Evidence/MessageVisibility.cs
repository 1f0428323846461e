namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>The SQS visibility timeout, during which a received message is hidden from other consumers.</summary>
internal static class MessageVisibility
{
    /// <summary>The visibility timeout that the workloads request, which histories do not record.</summary>
    public static readonly TimeSpan Promised = TimeSpan.FromSeconds(2);
}
