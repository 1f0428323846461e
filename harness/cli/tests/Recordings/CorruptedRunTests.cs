using System.Text.Json.Nodes;
using Elastickv.Jepsen.Cli.Tests.Repository;

namespace Elastickv.Jepsen.Cli.Tests.Recordings;

/// <summary>The known bugs in a real dense run must not hide other bugs.</summary>
[Category("Recorded")]
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CorruptedRunTests : IDisposable
{
    private readonly string _run = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_run, recursive: true);

    /// <summary>
    /// Each shared key gets one wrong read: a value that was never written, or a count that is too high.
    /// </summary>
    [Test]
    public async Task Wrong_replies_are_new_beside_known_bugs()
    {
        await UnpackAsync("expired-key");
        var before = await ListNewKeysAsync();
        var path = Path.Combine(_run, "history.jsonl");
        var history = Array.ConvertAll(await File.ReadAllLinesAsync(path), line => JsonNode.Parse(line)!);
        var reads = Array.FindAll(history, one => (string?)one["type"] == "ok" && (string?)one["f"] == "read");
        new Random(1).Shuffle(reads);
        var keys = new HashSet<string>(StringComparer.Ordinal);
        foreach (var read in reads.Where(one => one["value"] is JsonArray))
        {
            var step = read["value"]![0]!.AsArray();
            if (Corrupt((string)step[0]!, step[^1]?.ToJsonString() ?? "") is { } wrong
                && keys.Add((string)read["key"]!))
                step[^1] = JsonNode.Parse(wrong);
        }

        await File.WriteAllLinesAsync(path, history.Select(one => one.ToJsonString()));
        var reported = await ListNewKeysAsync();

        keys.ExceptWith(before);
        reported.ExceptWith(before);
        Assert.That(keys, Has.Count.GreaterThan(50));
        Assert.That(reported, Is.SubsetOf(keys).And.Count.AtLeast(0.98 * keys.Count));
    }

    [Test]
    public async Task A_cause_with_only_a_general_message_gets_no_draft()
    {
        await UnpackAsync("skipped-then-twice");
        await CommandLineRun.OfAsync("judge", _run, "--known-issues", "none");

        var drafted = await CommandLineRun.OfAsync("known-issue", _run);

        Assert.That(drafted.Code, Is.EqualTo(2));
        Assert.That(drafted.Output, Does.Contain("write-lost").And.Not.Contain("\"signature\": \"write-twice\""));
        Assert.That(drafted.Error, Does.Contain("No entry is drafted for \"write-twice\""));
    }

    private static string? Corrupt(string command, string reply) =>
        reply.Contains("CNRY", StringComparison.Ordinal) ? reply.Replace("CNRY", "YRNC", StringComparison.Ordinal)
        : command is "LLEN" or "HLEN" or "SCARD" or "ZCARD" or "XLEN" && reply is [>= '0' and < '9']
            ? $"{(char)(reply[0] + 1)}"
        : null;

    private async Task UnpackAsync(string name) =>
        await Checkout.RunAsync(
            "tar", "-xf", $"{RecordedRunTests.Folder}/{name}.tar.xz", "-C", _run, "--strip-components=1");

    /// <summary>The keys with a violation that no open bug explains. The run also shows bugs that are fixed.</summary>
    private async Task<HashSet<string>> ListNewKeysAsync()
    {
        await CommandLineRun.OfAsync("judge", _run, "--known-issues", "elastickv", "--accept-known");
        var verdict = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(_run, "verdict.json")))!;
        return verdict["causes"]!.AsArray().Where(cause => cause!["known"] is null)
            .SelectMany(cause => cause!["keys"]!.AsArray().GetValues<string>())
            .ToHashSet(StringComparer.Ordinal);
    }
}
