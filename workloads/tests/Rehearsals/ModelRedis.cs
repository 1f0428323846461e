using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.RedisModel;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>
/// The keys of the workload redis-model, kept by the checker's own model. This tests the workload and the search; the
/// model itself is compared with a real server in <c>RedisServerTests</c>.
/// </summary>
internal sealed class ModelRedis
{
    private Keyspace _keys = Keyspace.Empty;

    public static bool Serves(string[] words) =>
        words.Take(7)
            .Any(word => word.Length < 30 && word.StartsWith(RedisModelWorkload.Kind.Letter) && word.Contains('.'));

    public RespReply Execute(string[] words, long now)
    {
        if (words[0] != "EVAL")
            return Convert(Run(words, now), isNested: false);
        var replies = new List<RespReply>();
        for (var at = 3 + Number(words[2]); at < words.Length; at += 1 + Number(words[at]))
            replies.Add(Convert(Run(words[(at + 1)..(at + 1 + Number(words[at]))], now), isNested: true));
        return RespReply.Array([.. replies]);
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static RespReply Convert(OperationValue value, bool isNested) => value switch
    {
        _ when !isNested && RedisHistory.ErrorOf(value) is { } error =>
            RespReply.Error(Encoding.Latin1.GetBytes(error)),
        { Integer: { } number } => RespReply.Number(number),
        { Text: { } text } => RespReply.Bulk(Encoding.Latin1.GetBytes(text)),
        { Items: { } items } => RespReply.Array([.. items.Select(item => Convert(item, isNested: true))]),
        _ => RespReply.Nil(RespKind.Bulk),
    };

    private OperationValue Run(string[] words, long now)
    {
        var command = new RedisCommand([.. words]);
        foreach (var key in command.Keys.Where(key => now >= _keys[key]?.Expiry?.Earliest))
            _keys = _keys.With(key, null);
        var outcome = command.Execute(_keys, new TimeRange(now, now));
        _keys = outcome.Keyspace;
        return outcome.Reply.Shape == ReplyShape.Between ? outcome.Reply.Value[0] : outcome.Reply.Value;
    }
}
