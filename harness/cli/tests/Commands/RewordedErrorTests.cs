using System.Text.Json.Nodes;
using Elastickv.Jepsen.Cli.Tests.Repository;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>A stored valid run, in which one read gets an error that no list has.</summary>
[Category("Slow")]
internal sealed class RewordedErrorTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task The_printed_entry_accepts_a_reworded_error_and_is_stored_with_the_run()
    {
        var run = await RewordAsync();
        var (project, list) = (Path.Combine(_folder, "jepsen.json"), Path.Combine(_folder, "mine.json"));
        await File.WriteAllTextAsync(project, """{"known-issues": "mine.json"}""");
        await File.WriteAllTextAsync(
            list, """{"kind": "lawful-error", "error": "available (term 7)", "means": "answer"}""");

        var red = await CommandLineRun.OfAsync("judge", run, "--project", project);
        Assert.That(red.Output, Does.Contain("does not know").And.Match("No match:.*regular expression"), red.Error);
        var draft = await CommandLineRun.OfAsync("known-issue", run);
        var entry = red.Output.Split('\n').Single(line => line.TrimStart().StartsWith('{'));
        await File.WriteAllTextAsync(list, $"[{entry}]");
        var green = await CommandLineRun.OfAsync("judge", run, "--project", project);
        File.Delete(list);
        var elsewhere = await CommandLineRun.OfAsync("judge", run);

        Assert.That((red.Code, draft.Code, green.Code, elsewhere.Code), Is.EqualTo((1, 0, 0, 0)), green.Output);
        Assert.That(JsonNode.DeepEquals(JsonNode.Parse(draft.Output)![0]!["explains"]![0], JsonNode.Parse(entry)));
    }

    private async Task<string> RewordAsync()
    {
        await Checkout.RunAsync("tar", "-xf", "harness/cli/tests/Fixtures/store-8bf067f7-valid.tar.gz", "-C", _folder);
        var run = Path.Combine(_folder, "store/latest");
        var history = Path.Combine(run, "history.jsonl");
        var events = (await File.ReadAllLinesAsync(history)).Select(line => JsonNode.Parse(line)!).ToList();
        var read = events.Where(line => $"{line["type"]} {line["f"]}" == "ok read").ElementAt(20);
        (read["type"], read["value"], read["error"]) = ("fail", null, "ERR no primary is available (term 7)");
        await File.WriteAllLinesAsync(history, events.Select(line => line.ToJsonString()));
        return run;
    }
}
