using System.IO.Compression;
using System.IO.Pipes;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>The command on excerpts of the disks of a real cluster, as an operator would call it.</summary>
internal sealed class AuditCommandTests : AuditFixture
{
    [Test]
    public async Task One_disk_and_the_KEK_are_enough_for_a_verdict()
    {
        var run = await AuditAsync("--disk", Disk("rotated.tar.gz"));

        Assert.Multiple(() =>
        {
            Assert.That(run.Code, Is.Zero);
            Assert.That(run.Output, Does.StartWith("VALID"));
            Assert.That(run.Output, Does.Match("key 4 +raft +active +decrypted 20 log entries"));
            Assert.That(run.Output, Does.Contain("lack of input").And.Contain("--canaries"));
            Assert.That(run.Output, Does.Contain("above Raft index 163"));
        });
    }

    [Test]
    public async Task Group_folders_are_one_node_and_its_Raft_logs_are_reported_as_readable()
    {
        foreach (var group in new[] { "group-1", "group-2" })
        {
            var wal = Directory.CreateDirectory(InFolder($"sharded/{group}/wal")).FullName;
            await File.WriteAllBytesAsync(Path.Combine(wal, "0000000000000000-0000000000000000.wal"), []);
        }

        var run = await AuditAsync("--disk", $"n1={InFolder("sharded")}");

        Assert.That(run.Output, Does.Contain("Raft groups: 1, 2").And.Contain("stay readable"), run.Error);
    }

    [Test]
    public async Task The_kek_is_read_through_a_symbolic_link()
    {
        File.CreateSymbolicLink(InFolder("link"), InFolder("kek"));

        var run = await CommandLineRun.OfAsync("audit", "--disk", Disk("rotated.tar.gz"), "--kek", InFolder("link"));

        Assert.That(run.Code, Is.Zero, run.Error);
    }

    [Test]
    public async Task The_kek_is_read_from_a_pipe()
    {
        await using var pipe = new AnonymousPipeServerStream(PipeDirection.Out);
        using var end = pipe.ClientSafePipeHandle;
        var path = $"/dev/fd/{pipe.GetClientHandleAsString()}";
        await pipe.WriteAsync(await File.ReadAllBytesAsync(InFolder("kek")));
        pipe.SafePipeHandle.Dispose();

        var run = await CommandLineRun.OfAsync("audit", "--disk", Disk("rotated.tar.gz"), "--kek", path);

        Assert.That(run.Code, Is.Zero, run.Error);
    }

    [Test]
    [Category("Slow")]
    public async Task A_timeout_makes_the_result_unknown_and_names_the_option()
    {
        // The KEK comes from a pipe that stays open, so the audit cannot finish first.
        await using var pipe = new AnonymousPipeServerStream(PipeDirection.Out);
        using var end = pipe.ClientSafePipeHandle;

        var run = await CommandLineRun.OfAsync(
            "audit", "--disk", Disk("rotated.tar.gz"), "--kek", $"/dev/fd/{pipe.GetClientHandleAsString()}", "--timeout", "0.01");

        Assert.That(run.Code, Is.EqualTo(2));
        Assert.That(run.Output, Does.Contain("gave-up").And.Contain("raise --timeout"));
    }

    [TestCase("--timeout", "0")]
    [TestCase("--memory", "1")]
    public async Task A_limit_out_of_range_is_bad_input(string option, string value) =>
        (await AuditAsync("--disk", Disk("rotated.tar.gz"), option, value)).IsBadInput(option);

    [Test]
    public async Task The_json_has_a_version_and_lists_what_was_not_tested()
    {
        using var json = JsonDocument.Parse((await AuditAsync("--disk", Disk("rotated.tar.gz"), "--json")).Output);

        Assert.That(json.RootElement.GetProperty("version").GetInt32(), Is.EqualTo(1));
        Assert.That(json.RootElement.GetProperty("notTested").ValueKind, Is.EqualTo(JsonValueKind.Array));
    }

    [Test]
    public async Task Control_characters_in_a_name_are_printed_as_escapes()
    {
        var run = await AuditAsync("--disk", $"n\u001b[2J={InFolder("rotated.tar.gz")}");

        Assert.That(run.Output, Does.Contain("n\\u001b[2J"));
        Assert.That(run.Output.Where(char.IsControl), Has.All.EqualTo('\n'));
    }

    [Test]
    public async Task Folders_of_data_and_sidecar_are_one_disk()
    {
        Unpack("rotated.tar.gz");

        var run = await AuditAsync("--disk", $"n1={InFolder("rotated/n1/data")}", "--disk", $"n1={InFolder("rotated/n1/encryption")}");

        Assert.Multiple(() =>
        {
            Assert.That(run.Code, Is.Zero);
            Assert.That(run.Output, Does.Match("n1 +last +6 files"));
            Assert.That(run.Output, Does.Not.Contain("capture 1"));
        });
    }

    [Test]
    [Category("Slow")]
    public async Task Several_captures_are_checked_together_in_time_order()
    {
        var run = await AuditAsync([.. new[] { "phase0", "phase1", "phase2", "rotated" }.SelectMany(name => new[] { "--disk", Disk($"{name}.tar.gz") }), "--canaries", InFolder("canaries.jsonl.gz")]);

        Assert.Multiple(() =>
        {
            Assert.That(run.Code, Is.Zero);
            Assert.That(run.Output, Does.Contain("capture 3").And.Contain("phase0, bootstrapped, phase1, phase2, rotated-storage, rotated-raft (inferred from the disks)"));
            Assert.That(run.Output, Does.Match(@"phase0 +15 +15 +15 +15\n +bootstrapped +15 +15 +15 +15\n +phase1 +15 +15 +0 +0\n +phase2 +15 +0 +0 +0\n"));
        });
    }

    [Test]
    public async Task Phases_may_be_a_list_of_names()
    {
        var list = Write("phases", "phase0\nbootstrapped\nphase2\nphase1\n");

        var run = await AuditAsync("--disk", Disk("phase2.tar.gz"), "--canaries", InFolder("canaries.jsonl.gz"), "--phase-timeline", list);

        Assert.Multiple(() =>
        {
            Assert.That(run.Code, Is.EqualTo(1));
            Assert.That(run.Output, Does.Contain("INVALID: one kind").And.Contain("on n1."));
            Assert.That(run.Output, Does.Match(@"n1: \S*data/n1/wal/\S+\.wal, offset \d+"));
        });
    }

    [Test]
    public async Task Phases_may_be_the_timeline_of_a_run()
    {
        var names = new[] { "phase0", "bootstrapped", "phase1", "phase2" };
        var timeline = Write("timeline.jsonl", string.Concat(names.Select((name, time) => $$"""{"time":{{time}},"kind":"phase","name":"{{name}}","nodes":[]}""" + "\n"))
            + """{"time":9,"kind":"healed","name":"cluster","nodes":[]}""" + "\n");

        var run = await AuditAsync("--disk", Disk("phase2.tar.gz"), "--canaries", InFolder("canaries.jsonl.gz"), "--phase-timeline", timeline);

        Assert.That((run.Code, run.Output.Contains($"(from {timeline})", StringComparison.Ordinal)), Is.EqualTo((0, true)));
    }

    [Test]
    public async Task Json_says_the_same_as_the_text()
    {
        Unpack("rotated.tar.gz");
        File.Copy(InFolder("kek"), InFolder("rotated/n1/core"));

        var run = await AuditAsync("--disk", $"n1={InFolder("rotated/n1")}", "--json");

        using var json = JsonDocument.Parse(run.Output);
        var root = json.RootElement;
        var violation = root.GetProperty("violations")[0];
        Assert.Multiple(() =>
        {
            Assert.That(run.Code, Is.EqualTo(1));
            Assert.That(root.GetProperty("verdict").GetString(), Is.EqualTo("invalid"));
            Assert.That(violation.GetProperty("kind").GetString(), Is.EqualTo("key-leak"));
            Assert.That(violation.GetProperty("findings")[0].GetProperty("file").GetString(), Is.EqualTo("core"));
            Assert.That(root.GetProperty("keys").GetArrayLength(), Is.EqualTo(4));
            Assert.That(root.GetProperty("disks")[0].GetProperty("files").GetInt32(), Is.EqualTo(7));
        });
    }

    [Test]
    public async Task An_unreadable_file_is_listed_and_makes_the_verdict_unknown()
    {
        Unpack("rotated.tar.gz");
        var snapshot = Directory.GetFiles(Folder, "00000000000001e1.fsm", SearchOption.AllDirectories).Single();
        using (var stream = File.OpenWrite(snapshot))
            stream.SetLength(stream.Length - 3);

        var run = await AuditAsync("--disk", $"n1={InFolder("rotated/n1")}");

        Assert.Multiple(() =>
        {
            Assert.That(run.Code, Is.EqualTo(2));
            Assert.That(run.Output, Does.StartWith("UNKNOWN").And.Contain("Unknown").And.Contain("00000000000001e1.fsm"));
        });
    }

    [Test]
    public async Task A_file_that_a_process_deleted_and_holds_open_is_read()
    {
        Unpack("rotated.tar.gz");
        var held = InFolder("held");
        File.Copy(InFolder("kek"), held);
        using var open = File.OpenRead(held);
        File.Delete(held);

        var run = await AuditAsync("--disk", $"n1={InFolder("rotated/n1")}", "--pid", $"n1={Environment.ProcessId}");

        Assert.Multiple(() =>
        {
            Assert.That(run.Code, Is.EqualTo(1));
            Assert.That(run.Output, Does.Contain("the KEK is in cleartext").And.Contain("held (deleted"));
        });
    }

    [Test]
    public async Task A_disk_without_rows_or_entries_is_unknown()
    {
        Unpack("rotated.tar.gz");
        foreach (var file in Directory.GetFiles(InFolder("rotated/n1/data"), "*", SearchOption.AllDirectories))
            File.WriteAllBytes(file, []);

        var bare = await AuditAsync("--disk", $"n1={InFolder("rotated/n1/data")}");
        var sidecar = await AuditAsync("--disk", $"n1={InFolder("rotated/n1/encryption")}");

        Assert.That((bare.Code, sidecar.Code), Is.EqualTo((2, 2)));
        Assert.That(bare.Output, Does.Contain("no store rows"));
    }

    [Test]
    public async Task A_disk_given_under_another_node_name_is_not_a_violation()
    {
        Unpack("rotated.tar.gz");

        var renamed = await AuditAsync("--disk", $"left={InFolder("rotated/n1")}");
        var bare = await AuditAsync("--disk", $"left={InFolder("rotated/n1/data/n1")}", "--disk", $"left={InFolder("rotated/n1/encryption")}");

        Assert.Multiple(() =>
        {
            Assert.That(renamed.Code, Is.Zero, "the folder says n1, and the registry knows it");
            Assert.That(bare.Code, Is.EqualTo(2));
            Assert.That(bare.Output, Does.Contain("given as left").And.Contain("--disk RAFTID=PATH"));
        });
    }

    [Test]
    public async Task The_sidecar_option_locates_a_sidecar_with_another_name()
    {
        Unpack("rotated.tar.gz");
        File.Move(InFolder("rotated/n1/encryption/keys.json"), InFolder("rotated/n1/encryption/deks.json"));

        var unnamed = await AuditAsync("--disk", $"n1={InFolder("rotated/n1")}");
        var named = await AuditAsync("--disk", $"n1={InFolder("rotated/n1")}", "--sidecar", "n1=encryption/deks.json");

        Assert.That((unnamed.Code, named.Code), Is.EqualTo((2, 0)));
    }

    [Test]
    public async Task Node_logs_are_checked_for_leaks_unless_they_are_out_of_scope()
    {
        Unpack("phase2.tar.gz");
        await File.WriteAllTextAsync(InFolder("phase2/n1/node.log"), $"2026/08/22 10:11:12 redis: SET k {await ValueOfAsync("phase2")}\n");
        string[] given = ["--disk", $"n1={InFolder("phase2/n1")}", "--canaries", InFolder("canaries.jsonl.gz"), "--phase-timeline", Write("phases", "phase0\nbootstrapped\nphase1\nphase2\n")];

        var judged = await AuditAsync(given);
        var counted = await AuditAsync([.. given, "--logs-out-of-scope"]);

        Assert.That((judged.Code, counted.Code), Is.EqualTo((1, 0)));
        Assert.That(judged.Output, Does.Contain("node.log"));
    }

    [Test]
    public async Task Help_shows_an_example_and_every_exit_code()
    {
        var run = await CommandLineRun.OfAsync("audit", "--help");

        Assert.That(run.Output, Does.Contain("elastickv-jepsen audit --disk n1=copy/n1").And.Contain("0 valid, 1 invalid, 2 unknown, 254 bad input"));
    }

    [Test]
    [Category("Slow")]
    public async Task A_partial_list_of_values_is_only_searched_for()
    {
        using var packed = new GZipStream(File.OpenRead(InFolder("canaries.jsonl.gz")), CompressionMode.Decompress);
        using var text = new StreamReader(packed);
        var lines = (await text.ReadToEndAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line =>
            JsonNode.Parse(line)!).ToList();

        // These keys have other values on the disk than the one that is listed.
        foreach (var line in lines.Where(line => $"{line["phase"]}" == "phase1"))
            line["value"] = Convert.ToBase64String("qT5vZ1mW8sRk3LxYb7NcWw2Hd9Fp4JeU"u8);
        var list = Write("sample", string.Concat(lines.Select(line => line.ToJsonString() + "\n")));
        Unpack("phase2.tar.gz");
        string[] given = ["--disk", $"n1={InFolder("phase2/n1")}", "--canaries", list];

        Assert.That((await AuditAsync(given)).Output, Does.Contain("foreign-value").And.Contain("--partial-canaries"));
        Assert.That((await AuditAsync([.. given, "--partial-canaries"])).Code, Is.Zero);
        Write("phase2/n1/node.log", await ValueOfAsync("phase2"));
        Assert.That((await AuditAsync([.. given, "--partial-canaries"])).Code, Is.EqualTo(1));
    }

    /// <summary>A value that was written in a phase, as text.</summary>
    private async Task<string> ValueOfAsync(string phase)
    {
        using var lines = new StreamReader(new GZipStream(File.OpenRead(InFolder("canaries.jsonl.gz")), CompressionMode.Decompress));
        while (await lines.ReadLineAsync() is { } line)
        {
            using var canary = JsonDocument.Parse(line);
            if (canary.RootElement.GetProperty("phase").GetString() == phase)
                return System.Text.Encoding.Latin1.GetString(canary.RootElement.GetProperty("value").GetBytesFromBase64());
        }

        throw new InvalidDataException($"no value of {phase}");
    }
}
