using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Google.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.KeyServices;

[Category("Slow")]
internal sealed class KeyServiceTests
{
    private static readonly byte[] Key = [.. Enumerable.Range(1, 32).Select(number => (byte)number)];

    [Test]
    public async Task A_service_unwraps_only_its_own_keys_and_only_while_the_gate_is_open([Values] KeyServiceKind kind)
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
        await host.Gate.RotateKeyAsync();
        if (kind != KeyServiceKind.Aws)
            Assert.That((await gated.WrapAsync(Key))[..8], Is.Not.EqualTo(wrapped[..8]), "the key's version");
        Assert.That(await gated.UnwrapAsync(wrapped), Is.EqualTo(Key));
        if (kind == KeyServiceKind.Gcp)
            return;

        // The reference node uses the same libraries, so only plain requests show what they send.
        var plain = kind != KeyServiceKind.Aws
            ? new PlainKeyService(host.NodeVariables["VAULT_ADDR"], host.NodeVariables["VAULT_TOKEN"])
            : new PlainKeyService(host.NodeVariables["AWS_ENDPOINT_URL_KMS"], "", host.KekUri.Split("://")[1]);
        Assert.That(await plain.UnwrapAsync(wrapped), Is.EqualTo(Key));
        Assert.That(await gated.UnwrapAsync(await plain.WrapAsync(Key, isBound: true)), Is.EqualTo(Key));
        Assert.That(await gated.UnwrapAsync(await plain.WrapAsync(Key, isBound: false)), Is.EqualTo(Key));
    }

    [Test]
    public void The_checksum_for_Google_has_the_standard_check_value() =>
        Assert.That(GcpKmsClient.Crc32C(ByteString.CopyFromUtf8("123456789")), Is.EqualTo(0xE3069283));

    [Test]
    [NonParallelizable]
    public async Task Inherited_variables_of_the_service_are_blanked_for_the_nodes()
    {
        Environment.SetEnvironmentVariable("GOOGLE_JEPSEN_TEST", "elsewhere");
        await using var host = await KeyServiceHost.StartAsync(KeyServiceKind.Gcp, default);
        var variables = await host.OpenGateAsync(IPAddress.Loopback);
        Environment.SetEnvironmentVariable("GOOGLE_JEPSEN_TEST", null);

        Assert.That(variables["GOOGLE_JEPSEN_TEST"], Is.Empty);
    }

    [Test]
    public async Task Vault_is_reached_through_its_agent_with_its_own_authority_and_namespace()
    {
        using var folder = new TestFolder();
        using var signer = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=localhost", signer, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        await File.WriteAllTextAsync(folder.At("ca.pem"), certificate.ExportCertificatePem());
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, tls => tls.UseHttps(certificate)));
        await using var agent = builder.Build();
        agent.Run(call => call.Response.WriteAsJsonAsync(
            new { data = new { ciphertext = $"{call.Request.Headers["X-Vault-Namespace"]}" } }, call.RequestAborted));
        await agent.StartAsync();
        var variables = new Dictionary<string, string>
        {
            ["VAULT_AGENT_ADDR"] = agent.Urls.First().Replace("127.0.0.1", "localhost"),
            ["VAULT_TOKEN"] = "test",
            ["VAULT_NAMESPACE"] = "team",
        };

        await Assert.ThatAsync(WrapAsync, Throws.TypeOf<ClusterException>());
        variables["VAULT_CACERT"] = folder.At("ca.pem");
        Assert.That(await WrapAsync(), Is.EqualTo("team"u8.ToArray()));

        Task<byte[]> WrapAsync() =>
            KeyServiceClient.Open("vault-transit://transit/key", variables.GetValueOrDefault).WrapAsync(Key);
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
