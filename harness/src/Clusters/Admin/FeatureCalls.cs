using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Schemas;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>Rewraps, rewrites and retires on one node, under the build's names.</summary>
/// <remarks>
/// The node describes its method before each call, since an upgrade may change it. Every failure is a
/// <see cref="GrpcException"/>; a method that does not fit its declaration counts as unimplemented. Only the reply to a
/// rewrite is read: the other operations are judged by their effect.
/// </remarks>
internal sealed class FeatureCalls(INode node, GrpcClient port, FeatureSet features, TimeProvider time)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>The node's Raft id, if it was started with another than its first.</summary>
    public string Id { get; init; } = node.Id;

    /// <summary>Wraps every data key under the next KEK.</summary>
    public Task RewrapAsync(TimeSpan timeout, CancellationToken stop) => ChangeAsync(Feature.Rewrap, 0, timeout, stop);

    public Task RetireAsync(uint key, TimeSpan timeout, CancellationToken stop) =>
        ChangeAsync(Feature.Retire, key, timeout, stop);

    /// <summary>
    /// Makes the node re-encrypt its old values, and returns its progress. If the request names a key, one call is made
    /// for cleartext (0) or for each old storage key.
    /// </summary>
    /// <param name="rate">Rows per second; 0 for the node's choice.</param>
    public async Task<RewriteValuesResponse> RewriteAsync(uint rate, TimeSpan timeout, CancellationToken stop)
    {
        var (names, total) = (features[Feature.Rewrite], new RewriteValuesResponse { Finished = true });
        var schema = await DescribeAsync(names, timeout, stop);
        var start = new FeatureMethod(names, Role.Call, schema);
        var sidecar = await ReadSidecarAsync(start, stop);
        var old = sidecar?.Keys.Where(key => key.Value.Purpose == KeyPurpose.Storage).Select(key => key.Key)
            .Where(key => key != sidecar.ActiveStorage && start.Takes(Role.Key));
        foreach (var key in (old ?? []).DefaultIfEmpty())
        {
            var values = ChooseValues(sidecar, key);
            values[Role.Rate] = rate;
            var progress = names.Declares(Role.Status)
                ? await FollowAsync(new(names, Role.Status, schema), values)
                : Read(start, await SendAsync(start, values, timeout, stop));
            total.Finished &= progress.Finished;
            total.Rewritten += progress.Rewritten;
            total.Error = total.Error is "" ? progress.Error : total.Error;
        }

        return total;

        // Another start may begin the job anew, so it is given time to finish first.
        async Task<RewriteValuesResponse> FollowAsync(FeatureMethod status, JsonObject values)
        {
            try
            {
                await SendAsync(start, values, timeout, stop);
            }
            catch (GrpcException running) when (running.Status == GrpcStatus.AlreadyExists)
            {
                // A rewrite is already running, so wait for that one.
            }

            return await Repeat.UntilAsync(
                async token => Read(status, await SendAsync(status, values, timeout, token)),
                progress => progress.Finished || progress.Error is not "" || (rate > 0 && progress.Rewritten > 0),
                Pause, timeout / 2, time, stop);
        }
    }

    private static RewriteValuesResponse Read(FeatureMethod method, byte[] reply)
    {
        try
        {
            return method.ReadProgress(reply);
        }
        catch (InvalidProtocolBufferException error)
        {
            throw new GrpcException(GrpcStatus.Internal, $"{method.Name}: {error.Message}", error);
        }
    }

    private async Task ChangeAsync(Feature feature, uint key, TimeSpan timeout, CancellationToken stop)
    {
        var names = features[feature];
        var method = new FeatureMethod(names, Role.Call, await DescribeAsync(names, timeout, stop));
        await SendAsync(method, ChooseValues(await ReadSidecarAsync(method, stop), key), timeout, stop);
    }

    private JsonObject ChooseValues(Sidecar? sidecar, uint key)
    {
        var isRaft = sidecar?.Keys.GetValueOrDefault(key)?.Purpose == KeyPurpose.Raft;
        return new()
        {
            [Role.Key] = key,
            [Role.Purpose] = isRaft ? "raft" : "storage",
            [Role.Proposer] = FullNodeId.Of(Id),
            [Role.Epoch] =
                sidecar?.Keys.GetValueOrDefault(isRaft ? sidecar.ActiveRaft : sidecar.ActiveStorage)?.LocalEpoch ?? 0,
        };
    }

    /// <summary>Reads the sidecar only if the request depends on it, and returns null if it is damaged.</summary>
    private async Task<Sidecar?> ReadSidecarAsync(FeatureMethod method, CancellationToken stop)
    {
        try
        {
            return method.Takes(Role.Key) || method.Takes(Role.Epoch)
                ? SidecarContent.Parse(await node.ReadSidecarAsync(stop))
                : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private Task<byte[]> SendAsync(FeatureMethod method, JsonObject values, TimeSpan timeout, CancellationToken stop) =>
        port.CallToEndAsync(method.Name, method.CreateRequest(values), timeout, stop);

    private async Task<ProtoJson> DescribeAsync(Declaration names, TimeSpan timeout, CancellationToken stop)
    {
        var schema = new ProtoJson();
        foreach (var service in names.Methods.Select(name => name[..name.LastIndexOf('.')]).ToHashSet())
            await new ServerReflection(port, timeout).DescribeAsync(service, schema, stop);
        return FeatureSurvey.FindMismatch(names, schema) is { } mismatch
            ? throw new GrpcException(GrpcStatus.Unimplemented, mismatch.Problem)
            : schema;
    }
}
