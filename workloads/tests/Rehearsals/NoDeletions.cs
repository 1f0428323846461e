using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>A store that acknowledges deletions and keeps the keys.</summary>
internal sealed class NoDeletions : MemoryRedis
{
    public override RespReply Execute(RespCommand asked) => asked.Name == "DEL" ? RespReply.Number(1) : base.Execute(asked);
}
