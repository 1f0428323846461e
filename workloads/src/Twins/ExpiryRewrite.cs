using System.Globalization;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Rewrites key expiry during a sleep as an explicit deletion, so that a model can check it without a clock.
/// </summary>
internal static class ExpiryRewrite
{
    private static readonly string[] Lifetimes =
        ["EX", "PX", "EXAT", "PXAT", "EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT", "SETEX", "PSETEX"];

    /// <summary>Returns equivalent Redis exchanges without sleeps, or null if a sleep's effect is uncertain.</summary>
    public static List<Reply>? RemovePauses(List<Reply> replies)
    {
        var (rewritten, lastPause) = (new List<Reply>(), replies.FindLastIndex(reply => reply.Sent.IsSleep));
        foreach (var (at, reply) in replies.Index().Where(one => !one.Item.Sent.IsSleep))
        {
            var words = RedisWords.List(reply.Sent);
            if (at > lastPause || !words.Intersect(Lifetimes, StringComparer.OrdinalIgnoreCase).Any())
            {
                rewritten.Add(reply);
                continue;
            }

            if (words is not (["SET", _, _, "PX", _] or ["PEXPIRE", _, _]) || reply.IsError
                || reply.Sent.Inside is not null || !ExpiresUnseen(words[1], words[^1], replies.Skip(at + 1)))
                return null;
            var key = RedisWords.Quote(words[1]);
            if (words[0] == "SET")
                rewritten.Add(reply with { Sent = new Request("SET", $"{key} {RedisWords.Quote(words[2])}") });
            rewritten.Add(new Reply(new Request("DEL", key), words[0] == "SET" ? 1L : reply.Raw, Value: null));
        }

        return rewritten;
    }

    private static bool ExpiresUnseen(string key, string lifetime, IEnumerable<Reply> later) =>
        int.TryParse(lifetime, CultureInfo.InvariantCulture, out var milliseconds) && later.Select(reply => reply.Sent)
            .TakeWhile(request => !RedisWords.List(request).Contains(key))
            .Any(one => one.IsSleep && int.Parse(one.Arguments, CultureInfo.InvariantCulture) > milliseconds);
}
