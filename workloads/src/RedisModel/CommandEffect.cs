namespace Elastickv.Jepsen.Workloads.RedisModel;

internal enum CommandEffect
{
    Reads,

    /// <summary>It changes or deletes a key that exists.</summary>
    Changes,

    /// <summary>It also creates a missing key.</summary>
    Creates,
}
