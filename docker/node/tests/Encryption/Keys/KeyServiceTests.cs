using Elastickv.Jepsen.Harness.Tests.Clusters.KeyServices;
using Elastickv.Node.Encryption.Keys.Services;

namespace Elastickv.Node.Tests.Encryption.Keys;

/// <summary>The suite uses the same client libraries, so agreeing with it would prove nothing.</summary>
[Category("Slow")]
public sealed class KeyServiceTests
{
    private const string Demand = "ELASTICKV_JEPSEN_NEEDS_KEY_SERVICES";

    private static readonly byte[] Key = [.. Enumerable.Range(1, 32).Select(number => (byte)number)];

    [Test]
    public async Task Vault_keys_are_bound_as_in_elastickv_and_unbound_ones_still_open()
    {
        using var server = await LocalServer.StartAsync(
            "vault server -dev -dev-no-store-token -dev-root-token-id=test -dev-listen-address=127.0.0.1:PORT",
            "Root Token",
            Demand);
        var url = $"http://{server.Address}";
        var plain = new PlainKeyService(url, "test");
        await plain.PostAsync("/v1/sys/mounts/transit", new() { ["type"] = "transit" });
        var node = new VaultTransit("transit/elastickv", name => name == "VAULT_ADDR" ? url : "test");

        Assert.That(node.Unwrap(await plain.WrapAsync(Key, isBound: false)), Is.EqualTo(Key));
        await AssertInterchangeAsync(node, plain);
    }

    [Test]
    public async Task Aws_keys_are_bound_as_in_elastickv()
    {
        using var server = await LocalServer.StartAsync("moto_server -H 127.0.0.1 -p PORT", "Running on", Demand);
        var url = $"http://{server.Address}";
        var arn = (string)(await new PlainKeyService(url, "").PostAsync("CreateKey", []))!["KeyMetadata"]!["Arn"]!;

        await AssertInterchangeAsync(
            new AwsKms(arn, name => name == "AWS_ENDPOINT_URL_KMS" ? url : "test"), new PlainKeyService(url, "", arn));
    }

    private static async Task AssertInterchangeAsync(KeyService node, PlainKeyService plain)
    {
        Assert.That(node.Unwrap(await plain.WrapAsync(Key, isBound: true)), Is.EqualTo(Key));
        Assert.That(await plain.UnwrapAsync(node.Wrap(Key)), Is.EqualTo(Key));
    }
}
