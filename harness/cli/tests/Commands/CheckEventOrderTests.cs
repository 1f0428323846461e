using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>Histories that list one client after the other: a write from 10 to 20, and a read that misses it.</summary>
public sealed class CheckEventOrderTests
{
    [Test]
    public async Task The_verdict_follows_time_or_index_and_not_the_lines(
        [Values("register", "list-append")] string model, [Values("time", "index")] string field, [Values] bool isStale)
    {
        var (write, read) = (Write(model, field), Read(model, field, isStale ? 30 : 0));
        var text = isStale ? read + write : write + read;

        Assert.That((await CheckAsync(model, text)).Code, Is.EqualTo(isStale ? 1 : 0));
        Assert.That((await CheckAsync(model, text, "--line-order")).Code, Is.EqualTo(isStale ? 0 : 1));
    }

    [Test]
    public async Task Indexes_that_give_no_order_are_refused() =>
        (await CheckAsync("register", Write("register", "index") + Read("register", "index", 10)))
            .IsBadInput("--line-order");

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
