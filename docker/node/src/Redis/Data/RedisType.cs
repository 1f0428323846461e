namespace Elastickv.Node.Redis.Data;

public enum RedisType
{
    None,
    String,
    List,
    Hash,
    Set,
    SortedSet,
    Stream,
}
