using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.Tests.Services;

internal sealed class PagingTests
{
    private static readonly Paging Pages = new("Limit", "Start", "Next", "Items");

    [TestCase(1, ExpectedResult = "0,1,2")]
    [TestCase(2, ExpectedResult = "0,2")]
    [TestCase(0, ExpectedResult = "0,0,0,0,0,0,0,0,0,0,0,0")]
    public async Task<string> The_joined_pages_show_what_a_service_skips_or_repeats(int stride)
    {
        var answer = await ReadAsync(start => Page(start, start + stride < 3 ? start + stride : null));

        Assert.That(answer.Reply!.ContainsKey("Count"), Is.False);
        return string.Join(',', answer.Reply["Items"]!.AsArray().Select(item => (int)item!));
    }

    [Test]
    public async Task A_page_that_fails_leaves_no_partial_listing()
    {
        var failed = new ServiceAnswer(OperationType.Info, Reply: null, "timed out");

        Assert.That(await ReadAsync(start => start == 0 ? Page(0, 1) : failed), Is.SameAs(failed));
    }

    private static ServiceAnswer Page(int item, int? next) =>
        ServiceAnswer.Ok(new JsonObject { ["Items"] = new JsonArray(item), ["Count"] = 1, ["Next"] = next });

    private static Task<ServiceAnswer> ReadAsync(Func<int, ServiceAnswer> serve) =>
        Pages.AskAsync(new Request("List", new JsonObject { [Paging.PageSize] = 1 }), page =>
        {
            var body = page.ParseJson();
            Assert.That(((int?)body["Limit"], body.ContainsKey(Paging.PageSize)), Is.EqualTo((1, false)));
            return Task.FromResult(serve((int?)body["Start"] ?? 0));
        });
}
