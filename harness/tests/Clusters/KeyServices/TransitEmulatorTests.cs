using System.Net;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.KeyServices;

internal sealed class TransitEmulatorTests
{
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false });
    private static readonly byte[] Key = [.. Enumerable.Range(1, 32).Select(number => (byte)number)];
    private static readonly byte[] Purpose = [.. "elastickv-dek-wrap-v1"u8];

    [Test]
    [Category("Slow")]
    public async Task The_emulator_answers_the_calls_of_elastickv_as_Vault_does()
    {
        LocalKeyService.Require(KeyServiceKind.Vault);

        var real = await RecordAsync(KeyServiceKind.Vault);

        Assert.That(real, Does.Contain($"decrypt: 200 {Convert.ToBase64String(Key)}"));
        Assert.That(await RecordAsync(KeyServiceKind.Transit), Is.EqualTo(real));
    }

    [Test]
    public async Task Calls_are_counted_by_node_in_every_state_and_without_those_of_the_suite()
    {
        await using var host = await KeyServiceHost.StartAsync(KeyServiceKind.Transit, default);
        var (variables, gate) = (await host.OpenGateAsync(IPAddress.Loopback), host.Gate!);
        var tuning = host.Configure(NodeTuning.Default, nodes: 2);
        var wrapped = await host.Connect().WrapAsync(Key);

        Assert.That(await UnwrapAsync("n1"), Is.EqualTo(Key));
        (gate.State, gate.Delay) = (KeyServiceState.Slow, TimeSpan.FromMilliseconds(1));
        Assert.That(await UnwrapAsync("n2"), Is.EqualTo(Key));
        gate.State = KeyServiceState.Denied;
        await Assert.ThatAsync(() => UnwrapAsync("n2"), Throws.TypeOf<ClusterException>());
        Assert.That((gate.CountCalls("n1"), gate.CountCalls("n2")), Is.EqualTo((1L, 2L)));
        gate.State = KeyServiceState.Down;
        await Assert.ThatAsync(() => UnwrapAsync("n1"), Throws.TypeOf<ClusterException>());

        Task<byte[]?> UnwrapAsync(string node) => KeyServiceClient
            .Open(host.KekUri, variables.SetItems(tuning.OptionsOf(node).Single().Variables).GetValueOrDefault)
            .UnwrapAsync(wrapped);
    }

    /// <summary>Sends the requests of Vault's Go client, and returns what elastickv reads of each reply.</summary>
    private static async Task<List<string>> RecordAsync(KeyServiceKind kind)
    {
        await using var host = await KeyServiceHost.StartAsync(kind, default);
        var (token, replies) = (host.NodeVariables["VAULT_TOKEN"], new List<string>());
        await SendAsync("read", "keys/elastickv");
        await SendAsync("read another key", "keys/other");
        var first = await EncryptAsync(Convert.ToBase64String(Key));
        await EncryptAsync("not base64");
        await DecryptAsync("decrypt", first, Purpose);
        await DecryptAsync("other associated data", first, Key);
        await DecryptAsync("no associated data", first, []);
        await DecryptAsync("another key", first, Purpose, "other");
        await DecryptAsync("future version", first.Replace(":v1:", ":v2:"), Purpose);
        await DecryptAsync("truncated", first[..^4], Purpose);
        await DecryptAsync("short", "vault:v1:AAAA", Purpose);
        await DecryptAsync("not base64", "vault:v1:!", Purpose);
        await DecryptAsync("no prefix", first[9..], Purpose);
        await host.Connect().RotateAsync();
        await DecryptAsync("new version", await EncryptAsync(Convert.ToBase64String(Key)), Purpose);
        await DecryptAsync("old version", first, Purpose);
        await DecryptAsync("wrong version", first.Replace(":v1:", ":v2:"), Purpose);
        token = "wrong";
        await DecryptAsync("wrong token", first, Purpose);
        return replies;

        Task<string> EncryptAsync(string plaintext) => SendAsync(
            "encrypt", "encrypt/elastickv", new { plaintext, associated_data = Purpose, disable_upsert = true });

        Task DecryptAsync(string name, string ciphertext, byte[] purpose, string key = "elastickv") =>
            SendAsync(name, $"decrypt/{key}", new { ciphertext, associated_data = purpose });

        async Task<string> SendAsync(string name, string path, object? body = null)
        {
            using var request = new HttpRequestMessage(
                body is null ? HttpMethod.Get : HttpMethod.Put,
                $"{host.NodeVariables["VAULT_ADDR"]}/v1/transit/{path}");
            request.Headers.Add("X-Vault-Token", token);
            request.Content = body is null ? null : JsonContent.Create(body);
            using var response = await Http.SendAsync(request);
            var reply = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
            var data = response.IsSuccessStatusCode ? reply["data"] : null;
            var ciphertext = $"{data?["ciphertext"]}";
            var content = ciphertext is ""
                ? data?["type"] ?? data?["plaintext"] ?? reply["errors"]!.AsArray().Count
                : $"{ciphertext[..9]} {ciphertext.Length}";
            replies.Add($"{name}: {(int)response.StatusCode} {content}");
            return ciphertext;
        }
    }
}
