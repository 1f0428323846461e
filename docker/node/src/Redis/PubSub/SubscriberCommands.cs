using System.Text;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.PubSub;

/// <summary>
/// Handles a connection's commands after SUBSCRIBE. As upstream, it stays in subscriber mode even after leaving all
/// channels.
/// </summary>
internal sealed class SubscriberCommands(Subscriptions subscriptions) : IDisposable
{
    private const int MostChannels = 1024;

    private readonly HashSet<string> _channels = new(StringComparer.Ordinal);

    public Subscriber Subscriber { get; } = new();

    public void Answer(Arguments command, RespWriter reply)
    {
        string[] channels = [.. Enumerable.Range(1, command.Count - 1).Select(i => Subscriptions.Name(command[i]))];
        if (command.Is(0, "SUBSCRIBE"u8))
            Subscribe(channels, reply);
        else if (command.Is(0, "UNSUBSCRIBE"u8))
            Unsubscribe(channels.Length > 0 ? channels : [.. _channels], reply);
        else if (command.Is(0, "PING"u8))
            Pong(command.Count > 1 ? command[1] : default, reply);
        else
            reply.Error(NotAllowed(command[0]));
    }

    public void Dispose()
    {
        foreach (string channel in _channels)
            subscriptions.Remove(channel, Subscriber);
    }

    private void Subscribe(string[] channels, RespWriter reply)
    {
        if (channels.Length == 0)
            reply.Error(CommandException.WrongArity("subscribe").Message);

        foreach (string channel in channels)
        {
            if (_channels.Count >= MostChannels && !_channels.Contains(channel))
            {
                reply.Error($"ERR a connection can subscribe to at most {MostChannels} channels");
                continue;
            }

            _channels.Add(channel);
            subscriptions.Add(channel, Subscriber);
            Confirm("subscribe"u8, channel, reply);
        }
    }

    private void Unsubscribe(string[] channels, RespWriter reply)
    {
        if (channels.Length == 0)
            Confirm("unsubscribe"u8, channel: null, reply);

        foreach (string channel in channels)
        {
            _channels.Remove(channel);
            subscriptions.Remove(channel, Subscriber);
            Confirm("unsubscribe"u8, channel, reply);
        }
    }

    private void Confirm(ReadOnlySpan<byte> kind, string? channel, RespWriter reply)
    {
        reply.Array(3);
        reply.Bulk(kind);
        if (channel is null)
            reply.NullBulk();
        else
            reply.Bulk(Encoding.Latin1.GetBytes(channel));

        reply.Integer(_channels.Count);
    }

    private static void Pong(ReadOnlySpan<byte> text, RespWriter reply)
    {
        reply.Array(2);
        reply.Bulk("pong"u8);
        reply.Bulk(text);
    }

    private static string NotAllowed(ReadOnlySpan<byte> name) =>
        $"ERR Can't execute '{Encoding.ASCII.GetString(name[..Math.Min(name.Length, 32)])}': "
        + "only (P)SUBSCRIBE / (P)UNSUBSCRIBE / PING / QUIT are allowed in this context";
}
