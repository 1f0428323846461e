using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.Tests.Services;

internal sealed class ServiceClientTests
{
    [Test]
    public async Task A_failed_sequence_keeps_its_replies_and_ends_at_the_failed_request()
    {
        await using var client = new ServiceClient(new FailingScans());
        Request[] requests = [new("CreateTable", "{}"), new("Scan", "{}"), new("DeleteTable", "{}")];

        var completion = await client.InvokeAsync(ServiceSteps.Invoke("sequence", "g", requests), default);

        Assert.That(completion.Type, Is.EqualTo(OperationType.Info));
        Assert.That(
            completion.Value, Is.EqualTo(OperationValue.Parse("""[["CreateTable" "{}" "{}"] ["Scan" "{}" nil]]""")));
    }

    private sealed class FailingScans : IServiceApi
    {
        public Task<ServiceAnswer> AskAsync(Request request, bool isRead, CancellationToken cancellationToken) =>
            Task.FromResult(request.Operation == "Scan"
                ? new ServiceAnswer(OperationType.Fail, Reply: null, "table not found")
                : ServiceAnswer.Ok([]));
    }
}
