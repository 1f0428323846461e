namespace Elastickv.Jepsen.Workloads.RedisModel;

internal enum CommandEffect
{
    Reads,

    /// <summary>The command modifies or deletes only existing keys.</summary>
    Changes,

    /// <summary>The command writes its key, creating it if it is missing.</summary>
    Creates,
}
