using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Records.Reports.Html;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal class HtmlReportTests
{
    [Test]
    public void The_operations_in_the_page_are_those_of_the_history()
    {
        var history = PageSample.History(2000);
        var page = new PageReader(PageSample.Write(history));
        var columns = page.Calls();
        var (calls, time, index) = (CallTable.Pair(history), 0L, 0L);

        Assert.That(columns["key"], Has.Length.EqualTo(calls.Count).And.Length.GreaterThanOrEqualTo(2000));
        for (var i = 0; i < calls.Count; i++)
        {
            time += columns["invokedAfter"][i];
            index += columns["invocation"][i];
            var (call, error) = (calls[i], calls[i].Outcome == OperationType.Fail ? history[(int)calls[i].CompleteIndex].Error : null);
            var told = (
                page.Name("functionNames", columns["function"][i]),
                page.Name("keyNames", columns["key"][i]),
                page.Name("nodeNames", columns["node"][i]),
                page.Values[columns["value"][i]],
                page.Name("errors", columns["error"][i]));
            var numbers = (
                time * 1000,
                (int)columns["process"][i],
                (OperationType)columns["outcome"][i],
                index,
                columns["completion"][i] == 0 ? -1 : index + columns["completion"][i],
                (long)columns["lasted"][i]);

            Assert.That(told, Is.EqualTo((call.Function, call.Key, call.Node, call.Value.Text, error)));
            Assert.That(
                numbers,
                Is.EqualTo(
                    (
                        call.InvokeTime,
                        call.Process,
                        call.Outcome,
                        call.InvokeIndex,
                        call.CompleteIndex,
                        call.CompleteIndex < 0 ? 0 : (call.CompleteTime - call.InvokeTime) / 1000 + 1)));
        }
    }

    [Test]
    public void A_page_of_fifteen_thousand_operations_takes_at_most_three_megabytes() =>
        Assert.That(PageSample.Write(PageSample.History(15_000)), Has.Length.GreaterThan(100_000).And.Length.LessThan(3_000_000));

    [Test]
    public void The_page_references_no_external_resources() =>
        Assert.That(PageTemplate.Read(), Does.Not.Match(@"https?://|\bsrc=|@import|url\(|\bfetch\(|^(import|export) ").And.Contain("default-src 'none'"));

    [Test]
    public void Client_values_cannot_break_out_of_their_script_element()
    {
        const string hostile = "</script><script>alert(1)</script>";
        var operation = new Operation { Index = 0, Time = 0, Process = 0, Type = OperationType.Invoke, Function = "write", Key = hostile, Value = OperationValue.Of(hostile), Node = hostile };

        var text = PageSample.Write(new History([operation]));

        Assert.That(text, Does.Not.Contain("alert"));
        Assert.That(new PageReader(text).Values, Does.Contain(hostile));
    }

    [Test]
    public void A_finding_names_its_operations_and_shows_its_place_on_the_disk()
    {
        var page = new PageReader(PageSample.Write(PageSample.History(100)));
        var leak = page.Content.GetProperty("findings")[1];
        var bytes = leak.GetProperty("bytes");

        Assert.Multiple(() =>
        {
            Assert.That(leak.GetProperty("calls").GetArrayLength(), Is.EqualTo(1));
            Assert.That(bytes.GetProperty("from").GetInt64(), Is.LessThanOrEqualTo(PageSample.DiskOffset).And.GreaterThan(0));
            Assert.That(bytes.GetProperty("data").GetBytesFromBase64()[PageSample.DiskOffset - bytes.GetProperty("from").GetInt32()], Is.EqualTo(PageSample.DiskOffset));
        });
    }

    [Test]
    public void A_run_without_operations_has_a_page_too() => Assert.That(new PageReader(PageSample.Write(new History([]))).Calls()["key"], Is.Empty);
}
