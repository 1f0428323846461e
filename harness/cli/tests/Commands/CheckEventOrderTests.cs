using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>Histories that list one client after the other: a write from 10 to 20, and a read that misses it.</summary>
internal sealed class CheckEventOrderTests
{
    [Test]
    public async Task Orders_with_different_verdicts_are_unknown_until_one_is_chosen(
        [Values("register", "list-append")] string model, [Values("time", "index")] string field, [Values] bool isStale)
    {
        var (write, read) = (Write(model, field), Read(model, field, isStale ? 30 : 0));
        var text = isStale ? read + write : write + read;

        Assert.That((await CheckAsync(model, text)).Code, Is.EqualTo(2));
        Assert.That((await CheckAsync(model, text, "--time-order")).Code, Is.EqualTo(isStale ? 1 : 0));
        Assert.That((await CheckAsync(model, text, "--line-order")).Code, Is.EqualTo(isStale ? 0 : 1));
    }

    [Test]
    public async Task Indexes_that_give_no_order_are_refused() =>
        (await CheckAsync("register", Write("register", "index") + Read("register", "index", 10)))
            .IsBadInput("--line-order");

    [TestCase("1", 0)]
    [TestCase("7", 1)]
    public async Task A_verdict_is_reported_if_line_order_and_time_order_agree(string value, int code) => Assert.That(
        (await CheckAsync("register", Write("register", "time") + Call(1, "read", value, "time", 1, 30))).Code,
        Is.EqualTo(code));

    [Test]
    public async Task Go_timestamps_are_ordered_with_their_time_zones([Values("time", "Time")] string field)
    {
        var text = $$"""
            {"process":1,"type":"invoke","f":"read","{{field}}":"2026-12-29T03:00:03.123456789Z"}
            {"process":1,"type":"ok","f":"read","value":null,"{{field}}":"2026-12-29T03:00:04Z"}
            {"process":0,"type":"invoke","f":"write","value":1,"{{field}}":"2026-12-29T12:00:01.5+09:00"}
            {"process":0,"type":"ok","f":"write","value":1,"{{field}}":"2026-12-29T12:00:02.5+09:00"}

            """;

        Assert.That((await CheckAsync("register", text, "--time-order")).Code, Is.EqualTo(1));
    }

    private static string Write(string model, string field) => model == "register"
        ? Call(0, "write", "1", field, 10, 20)
        : Call(0, "txn", """[["append",1,1],["r",1,[1]]]""", field, 10, 20);

    private static string Read(string model, string field, int start) => model == "register"
        ? Call(1, "read", "null", field, start, start + 15)
        : Call(1, "txn", """[["r",1,[]]]""", field, start, start + 15);

    private static string Call(int process, string function, string value, string field, int start, int end) => $$"""
        {"process":{{process}},"type":"invoke","f":"{{function}}","{{field}}":{{start}},"value":{{value}}}
        {"process":{{process}},"type":"ok","f":"{{function}}","{{field}}":{{end}},"value":{{value}}}

        """;

    private static async Task<CommandLineRun> CheckAsync(string model, string text, params string[] options)
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.At("h.jsonl"), text);
        return await CommandLineRun.OfAsync(["check", "--model", model, .. options, folder.At("h.jsonl")]);
    }
}
