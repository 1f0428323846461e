namespace Elastickv.Jepsen.Workloads.Sqs;

/// <summary>
/// One client's access to FIFO queues, which are created on first use. Requests are sent one at a time without retries,
/// and errors are returned instead of thrown.
/// </summary>
internal interface IMessageQueues : IAsyncDisposable
{
    bool IsUsable { get; }

    Task<MessageAnswer> SendAsync(string queue, string group, string body, CancellationToken cancellationToken);

    /// <summary>
    /// Receives the first message of any group and hides it for the visibility timeout. The result is also empty if
    /// every group's first message is in flight.
    /// </summary>
    Task<MessageAnswer> ReceiveAsync(string queue, CancellationToken cancellationToken);

    Task<MessageAnswer> DeleteAsync(string queue, string receipt, CancellationToken cancellationToken);

    /// <summary>
    /// Counts the remaining messages, including those in flight. The result's text is null if there are none.
    /// </summary>
    Task<MessageAnswer> CountAsync(string queue, CancellationToken cancellationToken);
}
