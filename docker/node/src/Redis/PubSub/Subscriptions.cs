using System.Text;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.PubSub;

/// <summary>Thread-safe map from pub/sub channels to this node's subscribers.</summary>
internal sealed class Subscriptions
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, HashSet<Subscriber>> _byChannel = new(StringComparer.Ordinal);

    /// <summary>Decodes a channel name losslessly, as Latin-1.</summary>
    public static string Name(ReadOnlySpan<byte> channel) => Encoding.Latin1.GetString(channel);

    public void Add(string channel, Subscriber subscriber)
    {
        lock (_lock)
        {
            if (!_byChannel.TryGetValue(channel, out HashSet<Subscriber>? subscribers))
                _byChannel[channel] = subscribers = [];

            subscribers.Add(subscriber);
        }
    }

    public void Remove(string channel, Subscriber subscriber)
    {
        lock (_lock)
        {
            if (_byChannel.TryGetValue(channel, out HashSet<Subscriber>? subscribers)
                && subscribers.Remove(subscriber) && subscribers.Count == 0)
            {
                _byChannel.Remove(channel);
            }
        }
    }

    /// <returns>The number of subscribers that the message was given to.</returns>
    public int Deliver(ReadOnlySpan<byte> channel, ReadOnlySpan<byte> message)
    {
        using var push = new RespWriter(int.MaxValue);
        push.Array(3);
        push.Bulk("message"u8);
        push.Bulk(channel);
        push.Bulk(message);
        byte[] encoded = push.Written.ToArray();
        lock (_lock)
        {
            HashSet<Subscriber> subscribers = _byChannel.GetValueOrDefault(Name(channel)) ?? [];
            foreach (Subscriber subscriber in subscribers)
                subscriber.Deliver(encoded);

            return subscribers.Count;
        }
    }
}
