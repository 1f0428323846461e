using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Aws;

namespace Elastickv.Jepsen.Workloads.Tests.Aws;

/// <summary>The SDK has a clock of its own, which may end a request a moment before ours does.</summary>
internal sealed class AwsCallTests
{
    [TestCase(typeof(TimeoutException))]
    [TestCase(typeof(TaskCanceledException))]
    public async Task Every_kind_of_timeout_is_indeterminate(Type error)
    {
        var outcome = await AwsCall.SendAsync<OperationType>(
            TimeSpan.FromMinutes(1), _ => throw (Exception)Activator.CreateInstance(error)!, trouble => JsonOutcome.Of(trouble, isRead: false), CancellationToken.None);

        Assert.That(outcome, Is.EqualTo(OperationType.Info));
    }
}
