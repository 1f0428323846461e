using System.Net;
using Elastickv.Jepsen.Workloads.Aws;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Tests.Aws;

internal sealed class RequestSignerTests
{
    private static readonly DateTime Now = new(2026, 12, 31, 2, 4, 11, DateTimeKind.Utc);

    /// <summary>elastickv d9a031d accepted this header, and refused one that signed the user agent too.</summary>
    [Test]
    public async Task An_SQS_request_gets_the_signature_that_the_real_node_accepted()
    {
        var call = HttpCall.Create(RequestTable.Sqs, new Request("ListQueues", "{}"));
        call.Headers.AddRange([("User-Agent", "test"), ("Authorization", "of the SDK")]);

        Assert.That(await SignAsync(call, 12617), Is.EqualTo(
            "AWS4-HMAC-SHA256 Credential=none/20261231/us-east-1/sqs/aws4_request, "
            + "SignedHeaders=content-length;content-type;host;x-amz-date;x-amz-target, "
            + "Signature=eb488d2ab3320dd229d827f6defcaf5bab6ad05521fb9adc1c7bdf0fd3c547cd"));
    }

    [Test]
    public async Task An_S3_request_gets_the_signature_that_botocore_computes()
    {
        const string Path = "/bkt/a%20b?uploadId=x%2Fy&acl&partNumber=2";

        Assert.That(
            await SignAsync(new HttpCall("PUT", Path, [("x-amz-meta-a", "one  two")], "abc"), 9000),
            Does.EndWith("a0c490783f8491cc6dae13c7bf9f631fef81cd9798b52a2b336e61e787ffb096"));
    }

    [Test]
    public async Task The_length_of_an_empty_body_is_not_signed() => Assert.That(
        await SignAsync(new HttpCall("PUT", "/bkt", [], ""), 9000),
        Does.Contain("SignedHeaders=host;x-amz-content-sha256;x-amz-date,"));

    private static async Task<string> SignAsync(HttpCall call, int port)
    {
        using var message = call.CreateMessage(new IPEndPoint(IPAddress.Loopback, port));
        await RequestSigner.SignAsync(message, Now, CancellationToken.None);
        return message.Headers.NonValidated["Authorization"].ToString();
    }
}
