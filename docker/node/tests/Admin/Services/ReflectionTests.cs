using Google.Protobuf.Reflection;
using Grpc.Net.Client;
using V1 = Grpc.Reflection.V1;
using V1Alpha = Grpc.Reflection.V1Alpha;

namespace Elastickv.Node.Tests.Admin.Services;

/// <summary>What <c>grpcurl</c> asks before it can call anything, in both versions of the protocol.</summary>
public sealed class ReflectionTests
{
    private ServedCluster _served = null!;
    private GrpcChannel _channel = null!;

    [SetUp]
    public async Task Serve()
    {
        _served = await ServedCluster.StartAsync(new FakeCluster());
        _channel = GrpcChannel.ForAddress($"http://{_served.Address}");
    }

    [TearDown]
    public async Task Close()
    {
        _channel.Dispose();
        await _served.DisposeAsync();
    }

    [Test]
    public async Task Both_services_are_listed()
    {
        var services = (await AskAsync(new V1.ServerReflectionRequest { ListServices = "*" })).ListServicesResponse.Service;

        Assert.That(services.Select(service => service.Name), Is.SupersetOf(new[] { "EncryptionAdmin", "RaftAdmin" }));
    }

    [Test]
    public async Task The_v1alpha_reflection_API_lists_both_services()
    {
        using var call = new V1Alpha.ServerReflection.ServerReflectionClient(_channel).ServerReflectionInfo();
        await call.RequestStream.WriteAsync(new V1Alpha.ServerReflectionRequest { ListServices = "*" });
        Assert.That(await call.ResponseStream.MoveNext(CancellationToken.None));

        Assert.That(call.ResponseStream.Current.ListServicesResponse.Service.Select(service => service.Name), Is.SupersetOf(new[] { "EncryptionAdmin", "RaftAdmin" }));
    }

    [TestCase("EncryptionAdmin", "RotateDEK")]
    [TestCase("RaftAdmin", "AddLearner")]
    [Category("Slow")]
    public async Task A_service_is_described_with_its_methods(string service, string method)
    {
        var files = (await AskAsync(new V1.ServerReflectionRequest { FileContainingSymbol = service })).FileDescriptorResponse.FileDescriptorProto;

        var described = files.Select(FileDescriptorProto.Parser.ParseFrom).SelectMany(file => file.Service).Single(candidate => candidate.Name == service);
        Assert.That(described.Method.Select(candidate => candidate.Name), Does.Contain(method));
    }

    private async Task<V1.ServerReflectionResponse> AskAsync(V1.ServerReflectionRequest request)
    {
        using var call = new V1.ServerReflection.ServerReflectionClient(_channel).ServerReflectionInfo();
        await call.RequestStream.WriteAsync(request);
        Assert.That(await call.ResponseStream.MoveNext(CancellationToken.None));
        return call.ResponseStream.Current;
    }
}
