using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Shards;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Defect: a MULTI validates its reads in read-only groups outside their logs, ignoring locks. This permits write skew.
/// </summary>
internal sealed class OtherGroupUnlocked() : TwoPhaseDefect("U-66")
{
    protected override bool Intercepts(Request request) => request.Multi && request.Calls("GET", "EXISTS");

    protected override bool Affects(SortedDictionary<ulong, ShardPart> parts, LocalGroups groups) =>
        parts.Values.Any(part => part.Writes.Count == 0);
}
