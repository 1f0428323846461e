using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.Defects.Upstream.Clients;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Redis;
using Elastickv.Node.Tests.Transcripts;

namespace Elastickv.Node.Tests.Defects.Upstream.Clients;

/// <summary>U-01 and U-02 against the recorded exits of the real node.</summary>
public sealed class PanicTests
{
    private const string Module = "github.com/bootjp/elastickv/";

    [Test]
    public void Listing_keys_panics_with_the_recorded_message_and_frames(
        [Values("DBSIZE", "KEYS *", "KEYS a*", "SCAN 0", "SCAN 0 MATCH a*")] string command) =>
        AssertRecorded(command, ScanPanic.FindPanic(Words(command), isLeader: true)!);

    [TestCase("SCAN 0 MATCH a* COUNT 1000", false, true)]
    [TestCase("KEYS *", false, false)]
    [TestCase("DBSIZE", false, false)]
    [TestCase("KEYS a", true, false)]
    [TestCase("SCAN 0 MATCH a?", true, false)]
    [TestCase("SCAN x", true, false)]
    [TestCase("SCAN 0 COUNT 0", true, false)]
    public void Only_the_node_that_scans_for_a_pattern_panics(string command, bool isLeader, bool panics) =>
        Assert.That(ScanPanic.FindPanic(Words(command), isLeader) is not null, Is.EqualTo(panics));

    [TestCase("U-01", "SCAN 0 MATCH a*", "SCAN 0 MATCH a*")]
    [TestCase("U-02", "SUBSCRIBE c", "SUBSCRIBE c, then close the connection")]
    [Category("Slow")]
    public async Task The_process_exits_as_the_real_one_did(string defect, string command, string recordedCase)
    {
        using var directory = new TemporaryDirectory();
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        int[] ports = FreePorts.Take(2);
        using Process node = NodeProcess.Start(
        [
            "--raftId", "n1", "--address", $"127.0.0.1:{ports[0]}", "--redisAddress", $"127.0.0.1:{ports[1]}",
            "--raftDataDir", directory.Path, "--raftBootstrapMembers", $"n1=127.0.0.1:{ports[0]}", "--raftBootstrap",
            "--defect", defect,
        ]);
        try
        {
            Task<string> log = node.StandardError.ReadToEndAsync(limit.Token);
            using (RawClient client = await ConnectAsync(ports[1], limit.Token))
                await client.SendAsync(RawClient.Encode(command.Split(' ')));

            await node.WaitForExitAsync(limit.Token);
            Assert.That(node.ExitCode, Is.EqualTo((int)Recorded(recordedCase)["exit"]!));
            AssertRecorded(recordedCase, await log);
        }
        finally
        {
            node.Kill();
        }
    }

    private static async Task<RawClient> ConnectAsync(int port, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await RawClient.ConnectAsync(new IPEndPoint(IPAddress.Loopback, port));
            }
            catch (SocketException)
            {
                await Task.Delay(20, cancellationToken);
            }
        }
    }

    private static void AssertRecorded(string recordedCase, string log)
    {
        JsonNode recorded = Recorded(recordedCase);
        string[] lines = log.Split('\n');
        string[] frames = [.. recorded["panics_in"]!.AsArray().Select(frame => (string)frame!)];
        IEnumerable<string> functions = lines.Where(line => line.StartsWith(Module, StringComparison.Ordinal))
            .Select(line => line[Module.Length..line.LastIndexOf('(')]);

        Assert.That(lines, Is.SupersetOf(recorded["stderr"]!.AsArray().Select(line => (string)line!)));
        Assert.That(functions.Take(frames.Length), Is.EqualTo(frames));
    }

    private static JsonNode Recorded(string name) =>
        TranscriptLine.Read("panics").First(line => (string?)line.Json["case"] == name).Json;

    private static Arguments Words(string command)
    {
        ReadOnlyMemory<byte>[] words = [.. command.Split(' ').Select(Encoding.ASCII.GetBytes)];
        return new Arguments(words, words.Length);
    }
}
