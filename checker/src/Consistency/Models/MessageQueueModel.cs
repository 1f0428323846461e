namespace Elastickv.Jepsen.Checker.Consistency.Models;

internal sealed class MessageQueueModel : IHistoryModel
{
    public const string ModelName = "message-queue";

    public string Name => ModelName;

    public string Summary =>
        "send [group m], receive, delete m and drain; each m is unique in its queue, each group is in order";

    public IReadOnlyList<string> Consistencies => [];

    public IHistoryCheck Begin(CheckRequest request) => new MessageQueueCheck(request);
}
