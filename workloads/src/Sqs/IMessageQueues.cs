using System.ComponentModel;

namespace Elastickv.Jepsen.Workloads.Sqs;

/// <summary>FIFO queues as one process uses them: one request at a time, each sent once. Trouble is an answer and no exception. A queue is made when it is first used.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IMessageQueues : IAsyncDisposable
{
    /// <summary>False once every further request would fail.</summary>
    bool IsUsable { get; }

    Task<MessageAnswer> SendAsync(string queue, string group, string body, CancellationToken cancellationToken);

    /// <summary>The first message of some group, with its receipt; for a while nobody else gets it. That there is none may also mean that others have the first of every group.</summary>
    Task<MessageAnswer> ReceiveAsync(string queue, CancellationToken cancellationToken);

    /// <summary>Deletes the message of a receipt.</summary>
    Task<MessageAnswer> DeleteAsync(string queue, string receipt, CancellationToken cancellationToken);

    /// <summary>How many messages are left, those that somebody has included; null for none.</summary>
    Task<MessageAnswer> CountAsync(string queue, CancellationToken cancellationToken);
}
