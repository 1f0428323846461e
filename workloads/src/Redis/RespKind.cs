namespace Elastickv.Jepsen.Workloads.Redis;

public enum RespKind
{
    SimpleString,
    Error,
    Integer,
    Bulk,
    Array,
}
