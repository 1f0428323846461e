using Elastickv.Jepsen.Harness.Clusters.Schemas;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>Asks a node to describe its gRPC services. A build without reflection describes none.</summary>
internal sealed class ServerReflection(GrpcClient port, TimeSpan timeout)
{
    private const string Service = "grpc.reflection.v1alpha.ServerReflection";

    /// <summary>Field numbers of <c>reflection.proto</c>.</summary>
    private const int FileContainingSymbol = 4, FileDescriptorResponse = 4, ListServices = 7, ServicesResponse = 6;

    /// <exception cref="GrpcException">The node does not answer.</exception>
    public async Task<List<string>> ListServicesAsync(CancellationToken stop) =>
    [
        .. (await AskAsync(ListServices, "*", ServicesResponse, one => ProtoJson.ReadFields(one).ToList(), stop))
            .SelectMany(fields => fields, (_, name) => name.Bytes?.ToStringUtf8()).OfType<string>()
            .Where(name => !name.StartsWith("grpc.", StringComparison.Ordinal)),
    ];

    /// <summary>Adds the descriptors of a service to a schema.</summary>
    /// <exception cref="GrpcException">The node does not answer.</exception>
    public async Task DescribeAsync(string service, ProtoJson schema, CancellationToken stop)
    {
        var files = await AskAsync(
            FileContainingSymbol, service, FileDescriptorResponse, FileDescriptorProto.Parser.ParseFrom, stop);
        files.ForEach(schema.Add);
    }

    private async Task<List<T>> AskAsync<T>(
        int field, string text, int response, Func<ByteString, T> parse, CancellationToken stop)
    {
        var question = ProtoJson.Write(output =>
        {
            output.WriteTag(field, WireFormat.WireType.LengthDelimited);
            output.WriteString(text);
        });
        try
        {
            var answer = await port.CallRawAsync(Service, "ServerReflectionInfo", question, timeout, stop);
            return
            [
                .. ProtoJson.ReadFields(ByteString.CopyFrom(answer)).Where(one => one.Number == response)
                    .SelectMany(one => ProtoJson.ReadFields(one.Bytes ?? ByteString.Empty))
                    .Select(one => parse(one.Bytes ?? ByteString.Empty)),
            ];
        }
        catch (InvalidProtocolBufferException error)
        {
            throw new GrpcException(GrpcStatus.Internal, $"{Service}: {error.Message}", error);
        }
        catch (GrpcException error) when (error.Status == GrpcStatus.Unimplemented)
        {
            return [];
        }
    }
}
