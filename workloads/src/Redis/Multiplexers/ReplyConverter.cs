using StackExchange.Redis;

namespace Elastickv.Jepsen.Workloads.Redis.Multiplexers;

internal static class ReplyConverter
{
    public static RespReply Convert(RedisResult result) => result.Resp2Type switch
    {
        ResultType.SimpleString => RespReply.SimpleString((byte[])result!),
        ResultType.Error => RespReply.Error((byte[])result!),
        ResultType.Integer => RespReply.Number((long)result),
        ResultType.Array when result.IsNull => RespReply.Nil(RespKind.Array),
        ResultType.Array => RespReply.Array([.. ((RedisResult[])result!).Select(Convert)]),
        _ when result.IsNull => RespReply.Nil(RespKind.Bulk),
        _ => RespReply.Bulk((byte[])result!),
    };

    /// <summary>Converts a server exception back to the node's error reply.</summary>
    public static RespReply Convert(RedisServerException error) => RespReply.Error(System.Text.Encoding.UTF8.GetBytes(error.Message));

    /// <summary>Awaits one command of a transaction and converts its result or server error.</summary>
    public static async Task<RespReply> ConvertAsync(Task<RedisResult> result)
    {
        try
        {
            return Convert(await result);
        }
        catch (RedisServerException e)
        {
            return Convert(e);
        }
    }
}
