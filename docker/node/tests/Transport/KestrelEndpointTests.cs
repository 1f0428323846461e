using System.Buffers;
using System.Net.Sockets;
using System.Text;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Node.Admin.Client;
using Elastickv.Node.Transport;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Grpc.Core;
using RpcException = Elastickv.Node.Transport.Rpc.RpcException;

namespace Elastickv.Node.Tests.Transport;

public sealed class KestrelEndpointTests
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    private readonly RpcClient _client = new();
    private KestrelEndpoint _endpoint = null!;

    [SetUp]
    public void CreateEndpoint() => _endpoint = new KestrelEndpoint("127.0.0.1:0");

    [TearDown]
    public async Task Close() => await _endpoint.DisposeAsync();

    [OneTimeTearDown]
    public void CloseClient() => _client.Dispose();

    [Test]
    public async Task Unary_call_carries_the_request_there_and_the_response_back()
    {
        await ServeAsync((request, _) => Task.FromResult(new ResyncSidecarResponse { LeaderLatestAppliedIndex = request.CallerFullNodeId + 1 }));

        Assert.That((await CallAsync(41)).LeaderLatestAppliedIndex, Is.EqualTo(42));
    }

    [Test]
    public async Task Error_of_a_handler_arrives_with_code_and_text()
    {
        await ServeAsync((_, _) => throw new RpcException(RpcCode.FailedPrecondition, "encryption: not leader (no known leader) – 100 %"));

        var error = await Assert.ThrowsAsync<RpcException>(() => CallAsync(1));
        Assert.That(error.Code, Is.EqualTo(RpcCode.FailedPrecondition));
        Assert.That(error.Message, Is.EqualTo("encryption: not leader (no known leader) – 100 %"));
    }

    [Test]
    public async Task Handler_sees_the_deadline_of_the_caller()
    {
        var called = new TaskCompletionSource<Task>();
        await ServeAsync(async (_, cancellationToken) =>
        {
            var waiting = Task.Delay(Timeout.Infinite, cancellationToken);
            called.TrySetResult(waiting);
            await waiting;
            return new ResyncSidecarResponse();
        });

        // On a busy machine, a short deadline passes before the call reaches the handler.
        for (var deadline = TimeSpan.FromMilliseconds(50); !called.Task.IsCompleted && deadline < Long; deadline *= 2)
        {
            var error = await Assert.ThrowsAsync<RpcException>(() => CallAsync(1, deadline));
            Assert.That(error.Code, Is.EqualTo(RpcCode.DeadlineExceeded));
        }

        await Assert.ThrowsAsync<TaskCanceledException>(() => called.Task.Unwrap().WaitAsync(Long));
    }

    [Test]
    public async Task Unknown_method_is_unimplemented()
    {
        await _endpoint.StartAsync(CancellationToken.None);

        Assert.That((await Assert.ThrowsAsync<RpcException>(() => CallAsync(1))).Code, Is.EqualTo(RpcCode.Unimplemented));
    }

    [Test]
    public async Task Server_that_is_not_there_is_unavailable()
    {
        using var closed = new ServerPort();
        var admin = new EncryptionAdminClient(_client, $"{closed.Address}", Long);

        var error = await Assert.ThrowsAsync<RpcException>(() => admin.ResyncSidecarAsync(1, CancellationToken.None));

        Assert.That(error.Code, Is.EqualTo(RpcCode.Unavailable));
    }

    [Test]
    public async Task Connection_with_a_known_magic_goes_to_its_handler_untouched()
    {
        _endpoint.MapStream("TEST", async connection =>
        {
            var read = await connection.Transport.Input.ReadAtLeastAsync(8);
            await connection.Transport.Output.WriteAsync(read.Buffer.ToArray());
        });
        await ServeAsync((_, _) => Task.FromResult(new ResyncSidecarResponse { LeaderLatestAppliedIndex = 7 }));

        using var client = new TcpClient();
        await client.ConnectAsync(_endpoint.LocalEndPoint);
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes("TESTdata"));
        var echo = new byte[8];
        await client.GetStream().ReadExactlyAsync(echo);

        Assert.That(Encoding.ASCII.GetString(echo), Is.EqualTo("TESTdata"));
        Assert.That((await CallAsync(1)).LeaderLatestAppliedIndex, Is.EqualTo(7));
    }

    [Test]
    public async Task Starting_on_a_port_in_use_throws()
    {
        await _endpoint.StartAsync(CancellationToken.None);
        await using var second = new KestrelEndpoint(_endpoint.LocalEndPoint.ToString());

        await Assert.ThrowsAsync<IOException>(() => second.StartAsync(CancellationToken.None));
    }

    private Task ServeAsync(Func<ResyncSidecarRequest, CancellationToken, Task<ResyncSidecarResponse>> handler)
    {
        _endpoint.MapService(new OneMethod(handler));
        return _endpoint.StartAsync(CancellationToken.None);
    }

    private Task<ResyncSidecarResponse> CallAsync(ulong id, TimeSpan? timeout = null) =>
        new EncryptionAdminClient(_client, _endpoint.LocalEndPoint.ToString(), timeout ?? Long).ResyncSidecarAsync(id, CancellationToken.None);

    private sealed class OneMethod(Func<ResyncSidecarRequest, CancellationToken, Task<ResyncSidecarResponse>> handler) : EncryptionAdmin.EncryptionAdminBase
    {
        public override Task<ResyncSidecarResponse> ResyncSidecar(ResyncSidecarRequest request, ServerCallContext context) => handler(request, context.CancellationToken);
    }
}
