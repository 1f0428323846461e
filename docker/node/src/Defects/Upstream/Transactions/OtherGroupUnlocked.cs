using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Shards;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// A MULTI checks its reads in a group that it does not write outside that group's log. Two that each read what the
/// other has only locked both commit.
/// </summary>
internal sealed class OtherGroupUnlocked() : TwoPhaseDefect("U-66")
{
    protected override bool Takes(Request request) => request.Multi && request.Calls("GET", "EXISTS");

    protected override bool Affects(SortedDictionary<ulong, ShardPart> parts, LocalGroups groups) =>
        parts.Values.Any(part => part.Writes.Count == 0);
}
