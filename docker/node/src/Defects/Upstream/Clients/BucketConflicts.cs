using System.Collections.Concurrent;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Replicated;
using Elastickv.Node.S3;
using Elastickv.Node.Seams;
using Microsoft.AspNetCore.WebUtilities;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// Defect: only one of several concurrent PutObject calls to a bucket succeeds, because upstream rewrites the bucket's
/// row without retrying conflicts.
/// </summary>
internal sealed class BucketConflicts() : Plantable("U-51")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with { Clients = group => new Conflicting(group) };

    private sealed class Conflicting(IConsensus group) : ConsensusDecorator(group)
    {
        private readonly ConcurrentDictionary<string, Lazy<Task<Applied>>> _puts = new(StringComparer.Ordinal);

        public override Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            Task<Applied> SendAsync() => base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
            return FindBucket(payload.Span) is { } bucket ? PutAsync(bucket, new(SendAsync)) : SendAsync();
        }

        private static string? FindBucket(ReadOnlySpan<byte> payload) =>
            payload.IndexOf("PutObject"u8) >= 0
            && Request.Parser.ParseFrom(payload[1..]).WordsOf(S3Commands.Write.Name) is [_, var name, var query, _]
            && name.Span.SequenceEqual("PutObject"u8)
                ? QueryHelpers.ParseQuery(query.ToStringUtf8()).GetValueOrDefault("bucket").ToString()
                : null;

        private async Task<Applied> PutAsync(string bucket, Lazy<Task<Applied>> put)
        {
            try
            {
                var first = _puts.GetOrAdd(bucket, put);
                await Task.WhenAny(first.Value);
                if (first != put && first.Value.IsCompletedSuccessfully && IsStored(await first.Value))
                    throw new ProposalsFullException(ErrorReplies.RetryLimit["ERR ".Length..]);
                return await put.Value;
            }
            finally
            {
                _puts.TryRemove(KeyValuePair.Create(bucket, put));
            }
        }

        private static bool IsStored(Applied put) => put.Reply is not ReadOnlyMemory<byte> { Span: [(byte)'-', ..] };
    }
}
