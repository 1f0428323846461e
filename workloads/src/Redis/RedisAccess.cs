namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>
/// Distinguishes reads from writes when classifying errors. An error reply to a read is always a definite failure.
/// </summary>
internal enum RedisAccess
{
    Read,
    Write,
}
