using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.SqsModel;
using Elastickv.Jepsen.Workloads.Tests.Aws;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes.Collisions;

internal sealed class UnansweredCreationTests
{
    [Test]
    public void No_request_follows_an_indeterminate_creation([Values("sqs-model", "dynamodb-model", "s3-model")] string name)
    {
        using var driver = new RoundDriver(name);
        var keys = new List<string>();

        for (var turn = 0; turn < 300; turn++)
        {
            var slot = new OperationSlot(turn, 0, 0);
            var first = driver.Rounds.TryNext(slot, _ => true)!;
            keys.Add(first.Key!);
            foreach (var sent in new[] { first, first.Rival?.Invoke(slot) }.OfType<Invocation>())
                driver.Rounds.Completed(sent, new Completion(OperationType.Info, sent.Value));
        }

        Assert.That(keys.FindAll(key => key.Contains("lifecycle-no", StringComparison.Ordinal)), Is.Not.Empty.And.Unique);
    }

    [Test]
    public async Task A_queue_may_have_been_created_without_a_reply()
    {
        using var node = new CutHttpNode(isReset: true);
        var api = new SqsApi(node.Address, TimeSpan.FromMinutes(1), new(StringComparer.Ordinal));

        var answer = await api.AskAsync(SqsApi.DefineQueue("u1"), isRead: false, CancellationToken.None);

        Assert.That(answer.Type, Is.EqualTo(OperationType.Info));
    }
}
