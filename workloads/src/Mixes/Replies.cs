using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>Converts Redis replies to history values, returning null for an unexpected reply type.</summary>
internal static class Replies
{
    /// <summary>Converts a bulk string or nil reply. Returns null for other types.</summary>
    public static OperationValue? Text(RespReply reply)
    {
        if (reply.Kind != RespKind.Bulk)
            return null;
        return reply.Text is { } text ? OperationValue.Of(text) : OperationValue.Nil;
    }

    /// <summary>Converts an array of bulk strings. Returns null for other replies.</summary>
    public static OperationValue? Texts(RespReply reply)
    {
        if (reply.Kind != RespKind.Array || reply.IsNil)
            return null;
        var texts = new OperationValue[reply.Items.Length];
        for (var i = 0; i < texts.Length; i++)
        {
            if (reply.Items[i] is not { Kind: RespKind.Bulk, Text: { } text })
                return null;
            texts[i] = OperationValue.Of(text);
        }

        return OperationValue.Of(texts);
    }

    public static OperationValue? Number(RespReply reply) => reply.Kind == RespKind.Integer ? OperationValue.Of(reply.Integer) : null;
}
