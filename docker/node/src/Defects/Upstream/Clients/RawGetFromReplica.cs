using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// Defect: a follower's RawGet is stale. As upstream, it contacts the leader but reads at its own newest timestamp.
/// </summary>
internal sealed class RawGetFromReplica() : Defect("raw-get-from-replica", "U-41")
{
    public override string Summary => "RawGet through a follower returns a value as old as that follower's replica.";

    public override Detector FoundBy => new("raw-kv-forwarding", "raw-kv");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        RawRead = async (groups, row, askLeader) =>
        {
            var shard = groups.Shards[groups.Map.GroupOf(row)];
            if (shard.LeadsHere)
                return await askLeader();
            var newest = shard.Store.Rows.GreatestTimestamp;
            await askLeader();
            return shard.Store.GetAt(row, newest);
        },
    };
}
