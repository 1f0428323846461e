using System.Text.Json.Nodes;
using Elastickv.Jepsen.Cli.Tests.Repository;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>A stored valid run, in which reads get an error that no list has.</summary>
[Category("Slow")]
internal sealed class RewordedErrorTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task One_unknown_error_is_no_violation()
    {
        var judged = await CommandLineRun.OfAsync("judge", await RewordAsync(reads: 1));

        Assert.That(judged.Code, Is.Zero, judged.Output);
    }

    [Test]
    public async Task An_entry_accepts_an_error_that_keeps_coming_and_is_stored_with_the_run()
    {
        var run = await RewordAsync(reads: int.MaxValue);
        var (project, list) = (Path.Combine(_folder, "jepsen.json"), Path.Combine(_folder, "mine.json"));
        await File.WriteAllTextAsync(project, """{"known-issues": "mine.json"}""");
        await File.WriteAllTextAsync(
            list, """{"kind": "lawful-error", "error": "available (term 7)", "means": "answer"}""");

        var red = await CommandLineRun.OfAsync("judge", run, "--project", project);
        Assert.That(red.Output, Does.Contain("keeps failing").And.Match("No match:.*regular expression"), red.Error);
        await File.WriteAllTextAsync(list, """[{"kind": "lawful-error", "error": "no primary", "means": "answer"}]""");
        var green = await CommandLineRun.OfAsync("judge", run, "--project", project);
        File.Delete(list);
        var elsewhere = await CommandLineRun.OfAsync("judge", run);

        Assert.That((red.Code, green.Code, elsewhere.Code), Is.EqualTo((1, 0, 0)), green.Output);
    }

    private async Task<string> RewordAsync(int reads)
    {
        await Checkout.RunAsync("tar", "-xf", "harness/cli/tests/Fixtures/store-8bf067f7-valid.tar.gz", "-C", _folder);
        var run = Path.Combine(_folder, "store/latest");
        var history = Path.Combine(run, "history.jsonl");
        var events = (await File.ReadAllLinesAsync(history)).Select(line => JsonNode.Parse(line)!).ToList();
        var answered = events.Where(line => $"{line["type"]} {line["f"]}" == "ok read").SkipLast(15).ToList();
        foreach (var read in answered.Where((_, at) => at % 2 == 1).Take(reads))
            (read["type"], read["value"], read["error"]) = ("fail", null, "ERR no primary is available (term 7)");
        await File.WriteAllLinesAsync(history, events.Select(line => line.ToJsonString()));
        return run;
    }
}
