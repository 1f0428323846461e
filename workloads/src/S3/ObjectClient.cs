using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.S3;

/// <summary>
/// A client that uses S3 objects as registers. A listing also counts as a read, because the ETag identifies the body.
/// </summary>
/// <param name="bodies">The bodies that all clients have sent, by ETag.</param>
internal sealed class ObjectClient(IObjectStore store, ConcurrentDictionary<string, string> bodies) : IClient
{
    /// <summary>The invocation value of a read that uses ListObjectsV2 instead of GetObject.</summary>
    public static readonly OperationValue Listing = OperationValue.Of("list");

    public bool IsUsable => store.IsUsable;

    /// <summary>The objects whose bodies are padded before they are sent.</summary>
    public ImmutableArray<LargeObject> LargeObjects { get; init; } = [];

    /// <summary>The store with a longer timeout for large objects, or null to use the default store.</summary>
    public IObjectStore? LargeStore { get; init; }

    public async Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken)
    {
        var (key, isWrite) = (invocation.Key!, invocation.Function == FunctionName.Write);
        var answer = LargeObjects.FirstOrDefault(large => large.Key == key) switch
        {
            { } large when isWrite => await WriteLargeAsync(large, invocation.Value.Text!, cancellationToken),
            { } large => await ReadLargeAsync(large, cancellationToken),
            null when isWrite => await WriteAsync(key, invocation.Value.Text!, cancellationToken),
            null when invocation.Value == Listing => ResolveTag(await store.FindTagAsync(key, cancellationToken)),
            null => await store.GetAsync(key, cancellationToken),
        };
        return isWrite || answer.Type != OperationType.Ok
            ? answer.Complete(invocation.Value)
            : new Completion(OperationType.Ok, answer.Text is { } body ? OperationValue.Of(body) : OperationValue.Nil);
    }

    public async ValueTask DisposeAsync()
    {
        await store.DisposeAsync();
        if (LargeStore is not null)
            await LargeStore.DisposeAsync();
    }

    private Task<ObjectAnswer> WriteLargeAsync(LargeObject large, string canaries, CancellationToken cancellationToken)
    {
        var parts = large.Body.Expand(canaries);
        return large.IsMultipart
            ? (LargeStore ?? store).UploadAsync(large.Key, parts, cancellationToken)
            : (LargeStore ?? store).PutAsync(large.Key, string.Concat(parts), cancellationToken);
    }

    private async Task<ObjectAnswer> ReadLargeAsync(LargeObject large, CancellationToken cancellationToken)
    {
        var answer = await (LargeStore ?? store).GetAsync(large.Key, cancellationToken);
        return answer.Text is { } body ? answer with { Text = large.Body.Shorten(body) } : answer;
    }

    private Task<ObjectAnswer> WriteAsync(string key, string body, CancellationToken cancellationToken)
    {
        bodies[ObjectBody.Tag(body)] = body;
        return ObjectBody.Parts(body) is { Length: > 1 } parts ? store.UploadAsync(key, parts, cancellationToken) : store.PutAsync(key, body, cancellationToken);
    }

    /// <summary>Replaces a listed ETag with the body that it identifies. An unknown ETag is a wrong reply.</summary>
    private ObjectAnswer ResolveTag(ObjectAnswer listed)
    {
        if (listed.Text is not { } tag)
            return listed;
        return bodies.TryGetValue(tag, out var body)
            ? listed with { Text = body }
            : new(OperationType.Fail, $"LIST returned the ETag {tag}, which matches no written object", null)
            {
                Failure = Failure.WrongReply,
            };
    }
}
