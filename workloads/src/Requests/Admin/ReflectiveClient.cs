using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Schemas;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Workloads.Requests.Admin;

/// <summary>
/// Calls the gRPC methods of one build with JSON. The build describes them by server reflection, so fields and services
/// that the suite's own contract lacks are compared too.
/// </summary>
internal sealed class ReflectiveClient
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    private readonly ProtoJson _schema = new();
    private readonly HashSet<string> _described = new(StringComparer.Ordinal);

    /// <summary>
    /// Creates a client with the suite's own descriptors, as a fallback for builds without server reflection.
    /// </summary>
    public ReflectiveClient()
    {
        _schema.Add(EncryptionAdminReflection.Descriptor.ToProto());
        _schema.Add(RaftAdminReflection.Descriptor.ToProto());
        _schema.Add(DistributionReflection.Descriptor.ToProto());
        _schema.Add(RawKvReflection.Descriptor.ToProto());
    }

    public static JsonObject FormatError(string code, string message) =>
        new() { [ReplyJson.Error] = new JsonObject { ["Code"] = code, ["Message"] = message } };

    /// <summary>Returns the reply or the error; null if none came in time.</summary>
    public async Task<JsonObject?> CallAsync(GrpcClient port, Request request, CancellationToken stop)
    {
        var (service, name) = AdminRow.SplitMethod(request);
        try
        {
            await DescribeAsync(port, service, stop);
            if (!_schema.Methods.TryGetValue(request.Operation, out var method))
                return FormatError(nameof(GrpcStatus.Unimplemented), "the node does not describe this method");
            var message = _schema.Encode(method.InputType, ReplyJson.Parse(request.Arguments));
            var reply = await port.CallRawAsync(service, name, message, Timeout, stop);
            return new JsonObject { [ReplyJson.Body] = _schema.Decode(method.OutputType, ByteString.CopyFrom(reply)) };
        }
        catch (GrpcException error)
        {
            return error.Status == GrpcStatus.DeadlineExceeded ? null : FormatError($"{error.Status}", error.Message);
        }
        catch (Exception error) when (error is FormatException or InvalidProtocolBufferException)
        {
            return FormatError(error is FormatException ? "NotSent" : "Malformed", error.Message);
        }
    }

    /// <summary>Lists the gRPC methods known from the suite's descriptors and the server's reflection.</summary>
    public async Task<IEnumerable<string>> ListMethodsAsync(GrpcClient port, CancellationToken stop)
    {
        try
        {
            // elastickv serves Admin only with a flag, but has its descriptor anyway.
            foreach (var service in (await new ServerReflection(port, Timeout).ListServicesAsync(stop)).Append("Admin"))
                await DescribeAsync(port, service, stop);
        }
        catch (GrpcException)
        {
            // What was described so far is all that is known.
        }

        return _schema.Methods.Keys.Where(name => !name.StartsWith("grpc.", StringComparison.Ordinal));
    }

    /// <summary>Copies a reply, adding the default-valued fields that protobuf omits.</summary>
    public JsonNode WithDefaults(string method, JsonNode reply) =>
        _schema.AddDefaults(_schema.Methods[method].OutputType, reply.DeepClone());

    private async Task DescribeAsync(GrpcClient port, string service, CancellationToken stop)
    {
        if (_described.Contains(service))
            return;
        await new ServerReflection(port, Timeout).DescribeAsync(service, _schema, stop);
        _described.Add(service);
    }
}
