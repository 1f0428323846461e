using System.IO.Compression;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Tests.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>
/// The files are extracts of real results: a nightly's run with a stale read that did not recur, and the answers of a
/// build that cannot decrypt a value.
/// </summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Recorded")]
internal sealed class StoredCampaignTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;
    private readonly Dictionary<string, string> _files = ReadFiles();

    private string Night => $"{_folder}/night";

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task A_campaign_is_decided_by_its_trials_and_not_by_its_stored_verdict(
        [Values("judge", "merge", "approve")] string command)
    {
        foreach (var (name, text) in _files)
            Write(name, text);

        var run = await RunAsync(command);

        Assert.That($"{JsonNode.Parse(_files["verdict.json"])!["verdict"]}", Is.EqualTo("valid"));
        Assert.That((run.Code, run.Error), Is.EqualTo((ExitCode.Invalid, "")));
        Assert.That(run.Output, Does.Contain(command == "approve" ? "cannot be approved" : "ZADD leaves other"));
    }

    [Test]
    public async Task A_missing_or_unknown_part_gets_one_line_and_never_passes(
        [Values("judge", "merge")] string command)
    {
        var (random, failures) = (new SeededRandom(139), new List<string>());
        var all = (
            from file in _files
            from path in JsonDamage.ListPaths(JsonNode.Parse(file.Value))
            from json in (string?[])[null, "null", "\"later\""]
            select (file.Key, path, json)).ToList();
        foreach (var (name, text) in _files)
            Write(name, text);

        foreach (var (name, path, json) in all.Where(_ => random.Next(Thoroughness.Of(1, 25)) == 0))
        {
            Write(name, JsonDamage.Apply(_files[name], path, json));
            var run = await RunAsync(command);
            Write(name, _files[name]);
            if (run.Code is ExitCode.Valid or ExitCode.Failure || run.Error.TrimEnd().Contains('\n'))
                failures.Add($"{name} {path} = {json}: {run.Code} {string.Join(' ', run.Error.Split('\n').Take(4))}");
        }

        Assert.That(failures, Is.Empty, string.Join('\n', failures));
    }

    private static Dictionary<string, string> ReadFiles()
    {
        using var packed = typeof(StoredCampaignTests).Assembly.GetManifestResourceStream("night-820097ed.json.gz")!;
        using var plain = new GZipStream(packed, CompressionMode.Decompress);
        return JsonNode.Parse(plain)!.AsObject()
            .ToDictionary(file => file.Key, file => file.Value!.ToJsonString(), StringComparer.Ordinal);
    }

    private void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName($"{Night}/{name}")!);
        File.WriteAllText($"{Night}/{name}", $"{text}\n");
    }

    private Task<CommandLineRun> RunAsync(string command) => CommandLineRun.OfAsync(command switch
    {
        "merge" => [command, Night, "--out", $"{_folder}/merged"],
        "approve" => [command, Night, "--approved-changes", $"{_folder}/approved", "--rejected"],
        _ => [command, Night],
    });
}
