using System.Net;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.KeyServices;

public sealed class KeyServiceTests
{
    private static readonly byte[] Key = [.. Enumerable.Range(1, 32).Select(number => (byte)number)];

    [Test]
    public async Task A_service_opens_only_what_it_wrapped_and_only_while_the_gate_lets_it([Values] KeyServiceKind kind)
    {
        LocalKeyService.Require(kind);
        await using var host = await KeyServiceHost.StartAsync(kind, default);
        var gated =
            KeyServiceClient.Open(host.KekUri, (await host.OpenGateAsync(IPAddress.Loopback)).GetValueOrDefault);
        var wrapped = await host.Connect().WrapAsync(Key);
        var damaged = wrapped.ToArray();
        damaged[^8] = (byte)(damaged[^8] == 'A' ? 'B' : 'A');

        Assert.That(wrapped.AsSpan().IndexOf(Key), Is.Negative);
        Assert.That(await gated.UnwrapAsync(damaged), Is.Null);
        host.Gate!.State = KeyServiceState.Denied;
        await Assert.ThatAsync(() => gated.UnwrapAsync(wrapped), Throws.TypeOf<ClusterException>());
        Assert.That(host.Gate.Affected, Is.Positive);
        Assert.That(await host.Connect().UnwrapAsync(wrapped), Is.EqualTo(Key));
        host.Gate.State = KeyServiceState.Up;
        Assert.That(await gated.UnwrapAsync(wrapped), Is.EqualTo(Key));
    }

    [TestCase("ssh://key", "unknown scheme")]
    [TestCase("key", "unknown scheme")]
    [TestCase("vault-transit://key", "malformed")]
    [TestCase("aws-kms://alias/key", "malformed")]
    [TestCase("gcp-kms://projects/p", "malformed")]
    [TestCase("vault-transit://transit/key", "needs VAULT_ADDR")]
    [TestCase("aws-kms://arn:aws:kms:us-east-1:123456789012:key/id", "needs AWS_ACCESS_KEY_ID")]
    [TestCase("gcp-kms://projects/p/locations/l/keyRings/r/cryptoKeys/k", "needs GOOGLE_APPLICATION_CREDENTIALS")]
    public void A_bad_uri_or_missing_credentials_are_refused_without_a_request(string uri, string reason) =>
        Assert.That(
            () => KeyServiceClient.Open(uri, _ => null),
            Throws.TypeOf<ClusterException>().With.Message.Contains(reason));
}
