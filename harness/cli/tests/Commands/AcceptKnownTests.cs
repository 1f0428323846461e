using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Cli.Tests.Repository;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>Stored runs of the real elastickv, whole and damaged, with the shipped known issues accepted.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed class AcceptKnownTests : IDisposable
{
    private readonly string _run = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public enum Damage
    {
        LostWrite,
        ForeignValue,
        StaleRead,
        Cleartext,
    }

    public void Dispose() => Directory.Delete(_run, recursive: true);

    [TestCase("unregistered-nonce", 0, "U-27")]
    [TestCase("wiped-sidecar", 2, "U-12")]
    [TestCase("double-bootstrap", 2, "U-10")]
    public async Task A_known_bug_is_one_explained_cause(string name, int code, string issues)
    {
        await UnpackAsync(name);

        var judged = await JudgeAsync("elastickv");

        var causes = JsonNode.Parse(
            await File.ReadAllTextAsync(Path.Combine(_run, "verdict.json")))!["causes"]!.AsArray();
        Assert.That(judged.Code, Is.EqualTo(code), judged.Output);
        Assert.That(causes.Select(cause => $"{cause!["known"]}"[..4]), Is.EquivalentTo(issues.Split(' ')));
        Assert.That(causes.Select(cause => $"{cause!["matched-by"]}"), Is.All.EqualTo("explanation"));
    }

    [TestCase("scan-panic", "U-01 is back")]
    [TestCase("groups-lost-write", "an acknowledged write is lost")]
    public async Task A_fixed_bug_is_not_excused(string name, string text)
    {
        await UnpackAsync(name);

        var judged = await JudgeAsync("elastickv");

        Assert.That(judged.Code, Is.EqualTo(1), judged.Output);
        Assert.That(judged.Output, Does.Contain(text));
    }

    [Test]
    public async Task Judge_uses_the_issue_lists_of_the_run_and_saves_the_previous_result_if_it_changes()
    {
        await UnpackAsync("unregistered-nonce");

        var own = await CommandLineRun.OfAsync("judge", _run);
        var accepted = await File.ReadAllTextAsync(Path.Combine(_run, "summary.txt"));
        var without = await CommandLineRun.OfAsync("judge", _run, "--known-issues", "none");

        Assert.That((own.Code, without.Code), Is.EqualTo((0, 1)), own.Output + own.Error);
        Assert.That(without.Output, Does.Contain("the stored result was valid").And.Not.Contain("--accept-known"));
        Assert.That(await File.ReadAllTextAsync(Path.Combine(_run, "summary.previous.txt")), Is.EqualTo(accepted));
    }

    [TestCaseSource(nameof(Damages))]
    public async Task Damage_outside_what_the_issues_explain_is_new(string name, Damage damage, int seed)
    {
        await UnpackAsync(name);
        if (damage == Damage.Cleartext)
            await LeakAsync(new Random(seed));
        else
            DamageHistory(damage, new Random(seed));

        var judged = await JudgeAsync("elastickv");

        Assert.That(judged.Code, Is.EqualTo(1), judged.Output);
    }

    [TestCase("unregistered-nonce", 0)]
    [TestCase("wiped-sidecar", 2)]
    [TestCase("scan-panic", 2)]
    [Category("Nightly")]
    public async Task A_draft_explains_its_run_and_no_further_damage(string name, int code)
    {
        await UnpackAsync(name);
        var file = Path.Combine(_run, "mine.json");
        await CommandLineRun.OfAsync("judge", _run, "--known-issues", "none");
        await File.WriteAllTextAsync(file, (await CommandLineRun.OfAsync("known-issue", _run)).Output);

        var accepted = await JudgeAsync(file);
        await File.AppendAllBytesAsync(FileOf("node.log"), await File.ReadAllBytesAsync(Path.Combine(_run, "kek")));

        Assert.That(await File.ReadAllTextAsync(file), Does.Contain("\"explains\""));
        Assert.That(
            (accepted.Code, (await JudgeAsync(file)).Code), Is.EqualTo((code, 1)), accepted.Output + accepted.Error);
    }

    [Test]
    public async Task A_draft_that_is_too_narrow_is_widened_and_leaves_the_verdict_alone()
    {
        await UnpackAsync("scan-panic");
        var (file, path) = (Path.Combine(_run, "mine.json"), Path.Combine(_run, "verdict.json"));
        await CommandLineRun.OfAsync("judge", _run);
        var verdict = await File.ReadAllTextAsync(path);
        await File.AppendAllBytesAsync(FileOf("node.log"), await File.ReadAllBytesAsync(Path.Combine(_run, "kek")));

        var drafted = await CommandLineRun.OfAsync("known-issue", _run, _run, "--add-to", file);

        Assert.That((drafted.Code, await File.ReadAllTextAsync(path)), Is.EqualTo((0, verdict)), drafted.Error);
        Assert.That(JsonNode.Parse(await File.ReadAllTextAsync(file))!.AsArray(), Has.Count.EqualTo(2));
        Assert.That(drafted.Error, Does.Match("(?s)Unknown: .*checker .*\"avoid\""));
        Assert.That((await JudgeAsync(file)).Code, Is.EqualTo(2));
    }

    private static IEnumerable<TestCaseData> Damages() =>
        from run in new (string Name, int Seeds)[] { ("unregistered-nonce", 4), ("wiped-sidecar", 2), ("groups-lost-write", 1) }
        from damage in Enum.GetValues<Damage>()
        from seed in Enumerable.Range(1, Thoroughness.Of(run.Seeds, quick: 1))
        select new TestCaseData(run.Name, damage, seed);

    private static List<JsonNode> ReadLines(string path) =>
        [.. File.ReadLines(path).Select(line => JsonNode.Parse(line)!)];

    private string FileOf(string path) => Path.Combine(_run, "captures/final/n1", path);

    /// <summary>
    /// Puts a value that was written after the storage cutover into the store of a node that has its keys.
    /// </summary>
    private async Task LeakAsync(Random random)
    {
        await CommandLineRun.OfAsync("judge", _run);
        var late = ReadLines(Path.Combine(_run, "canaries.jsonl"))
            .FindAll(canary => $"{canary["phase"]}" is "phase1" or "phase2" or "rotated-raft");
        var store = Directory.GetDirectories(FileOf("data"), "fsm.db", SearchOption.AllDirectories).Min()!;
        await File.WriteAllBytesAsync(Path.Combine(store, "spill"), Convert.FromBase64String($"{late[random.Next(late.Count)]["value"]}"));
    }

    /// <summary>
    /// Changes reads of a register that began after other reads had seen it change from one value to the next.
    /// </summary>
    private void DamageHistory(Damage damage, Random random)
    {
        var path = Path.Combine(_run, "history.jsonl");
        var (events, invoked) = (ReadLines(path), new Dictionary<int, int>());
        var reads = new List<(string Key, int Begin, int End, string Value)>();
        foreach (var (at, line) in events.Index())
        {
            if ($"{line["type"]}" == "invoke")
                invoked[(int)line["process"]!] = at;
            else if ($"{line["type"]} {line["f"]} {line["key"]}".StartsWith("ok read r", StringComparison.Ordinal))
                reads.Add(($"{line["key"]}", invoked[(int)line["process"]!], at, $"{line["value"]}"));
        }

        var choices = (
            from old in reads
            let changed = reads.Find(read => read.Key == old.Key && read.Begin > old.End && read.Value != old.Value && read.Value != "")
            let later = reads.FindAll(read => read.Key == changed.Key && read.Begin > changed.End)
            where old.Value != "" && later.Count > 0
            select (old.Value, later)).ToList();
        var (value, victims) = choices[random.Next(choices.Count)];
        foreach (var read in damage == Damage.LostWrite ? victims : [victims[random.Next(victims.Count)]])
            events[read.End]["value"] = damage == Damage.ForeignValue ? "never written" : value;
        File.WriteAllLines(path, events.Select(line => line.ToJsonString()));
    }

    private Task<CommandLineRun> JudgeAsync(string list) =>
        CommandLineRun.OfAsync("judge", _run, "--known-issues", list, "--accept-known");

    private async Task UnpackAsync(string name)
    {
        var archive = Path.Combine(Checkout.Root, "harness/cli/tests/Fixtures", $"upstream-{name}.tar.xz");
        var (code, output) = await Checkout.RunAsync("tar", "-xf", archive, "-C", _run, "--strip-components=1");
        Assert.That(code, Is.Zero, output);
    }
}
