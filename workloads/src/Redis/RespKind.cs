namespace Elastickv.Jepsen.Workloads.Redis;

internal enum RespKind
{
    SimpleString,
    Error,
    Integer,
    Bulk,
    Array,
}
