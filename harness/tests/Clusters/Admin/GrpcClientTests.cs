using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Proto;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Admin;

internal sealed class GrpcClientTests
{
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(1);

    [Test]
    public async Task A_call_is_a_post_of_one_frame_and_brings_back_one_message()
    {
        byte[] request = [];
        string headers = "";
        await using var server = await FakeGrpcServer.StartAsync(async context =>
        {
            headers = $"{context.Request.Method} {context.Request.Path} {context.Request.ContentType} te={context.Request.Headers.TE} {context.Request.Protocol}";
            request = await BodyOf(context);
            await FakeGrpcServer.AnswerAsync(context, Frame(new RaftAdminStatusResponse { LeaderId = "n2", Term = 7 }));
        });
        var answer = await Call(server, "/RaftAdmin/Status", new RaftAdminTransferLeadershipRequest { TargetId = "n3" });
        Assert.That((answer.LeaderId, answer.Term), Is.EqualTo(("n2", 7UL)));
        Assert.That(headers, Is.EqualTo("POST /RaftAdmin/Status application/grpc te=trailers HTTP/2"));
        Assert.That(request, Is.EqualTo(new byte[] { 0, 0, 0, 0, 4, 0x0a, 2, (byte)'n', (byte)'3' }));
    }

    [Test]
    public async Task The_servers_status_and_message_are_thrown()
    {
        await using var server = await FakeGrpcServer.StartAsync(context => FakeGrpcServer.AnswerAsync(context, default, 9, "not leader %28current leader id=n%C3%BC%29"));
        var e = await Assert.ThrowsAsync<GrpcException>(() => Call(server));
        Assert.That((e.Status, e.Message), Is.EqualTo((GrpcStatus.FailedPrecondition, "not leader (current leader id=nü)")));
    }

    [Test]
    public async Task A_trailers_only_response_is_parsed()
    {
        await using var server = await FakeGrpcServer.StartAsync(context => FakeGrpcServer.RefuseAsync(context, 12, "unknown service"));
        var e = await Assert.ThrowsAsync<GrpcException>(() => Call(server));
        Assert.That((e.Status, e.Message), Is.EqualTo((GrpcStatus.Unimplemented, "unknown service")));
    }

    [Test]
    public async Task The_deadline_is_sent_to_the_server_and_enforced_locally()
    {
        var told = "";
        var time = new FakeTimeProvider();
        await using var server = await FakeGrpcServer.StartAsync(async context =>
        {
            told = context.Request.Headers["grpc-timeout"].ToString();
            time.Advance(Long);
            await Task.Delay(Timeout.Infinite, context.RequestAborted).ContinueWith(_ => { });
        });
        var call = new GrpcClient(server.Address, time).CallAsync(
            "/RaftAdmin/Status", new Empty(), RaftAdminStatusResponse.Parser, Long, default);
        var e = await Assert.ThrowsAsync<GrpcException>(() => call);
        Assert.That(e.Status, Is.EqualTo(GrpcStatus.DeadlineExceeded));
        Assert.That(told, Does.Match(@"^\d{1,8}[HMSmun]$"));
    }

    [Test]
    public async Task Caller_cancellation_surfaces_as_OperationCanceledException()
    {
        using var cancel = new CancellationTokenSource();
        await using var server = await FakeGrpcServer.StartAsync(async context =>
        {
            await cancel.CancelAsync();
            await Task.Delay(Timeout.Infinite, context.RequestAborted).ContinueWith(_ => { });
        });
        var call = new GrpcClient(server.Address).CallAsync("/RaftAdmin/Status", new Empty(), RaftAdminStatusResponse.Parser, Long, cancel.Token);
        await Assert.CatchAsync<OperationCanceledException>(() => call);
    }

    [Test]
    public async Task A_refused_connection_is_unavailable()
    {
        using var closed = new ServerPort();
        var address = closed.Address;
        var e = await Assert.ThrowsAsync<GrpcException>(
            () => new GrpcClient(address).CallAsync("/RaftAdmin/Status", new Empty(), RaftAdminStatusResponse.Parser, Long, default));
        Assert.That(e.Status, Is.EqualTo(GrpcStatus.Unavailable));
    }

    [Test]
    public async Task A_connection_that_breaks_is_unavailable_and_the_next_call_gets_a_new_one()
    {
        var calls = 0;
        await using var server = await FakeGrpcServer.StartAsync(async context =>
        {
            if (Interlocked.Increment(ref calls) == 1)
                context.Abort();
            else
                await FakeGrpcServer.AnswerAsync(context, Frame(new RaftAdminStatusResponse { Term = 3 }));
        });
        Assert.That((await Assert.ThrowsAsync<GrpcException>(() => Call(server))).Status, Is.EqualTo(GrpcStatus.Unavailable));
        Assert.That((await Call(server)).Term, Is.EqualTo(3UL));
    }

    [TestCase(new byte[0], "deserialize")]
    [TestCase(new byte[] { 0, 0, 0 }, "end of content")]
    [TestCase(new byte[] { 1, 0, 0, 0, 0 }, "compressed")]
    [TestCase(new byte[] { 0, 0, 0, 0, 1, 0xff }, "protocol message")]
    [TestCase(new byte[] { 0, 0, 0, 0, 0, 0, 0, 0, 0, 0 }, "after finished reading")]
    public async Task A_malformed_response_is_an_internal_error(byte[] body, string reason)
    {
        await using var server = await FakeGrpcServer.StartAsync(context => FakeGrpcServer.AnswerAsync(context, body));
        var e = await Assert.ThrowsAsync<GrpcException>(() => Call(server));
        Assert.That(e.Status, Is.EqualTo(GrpcStatus.Internal));
        Assert.That(e.Message, Does.Contain(reason));
    }

    [Test]
    public async Task A_plain_HTTP_error_is_reported_with_its_status_code()
    {
        await using var server = await FakeGrpcServer.StartAsync(context =>
        {
            context.Response.StatusCode = 503;
            return Task.CompletedTask;
        });
        Assert.That((await Assert.ThrowsAsync<GrpcException>(() => Call(server))).Message, Does.Contain("503"));
    }

    private static Task<RaftAdminStatusResponse> Call(FakeGrpcServer server, string method = "/RaftAdmin/Status", IMessage? request = null) =>
        new GrpcClient(server.Address).CallAsync(method, request ?? new Empty(), RaftAdminStatusResponse.Parser, Long, default);

    private static byte[] Frame(IMessage message) => FakeGrpcServer.Frame(message);

    private static async Task<byte[]> BodyOf(HttpContext context)
    {
        var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body);
        return body.ToArray();
    }
}
