using System.Threading.Channels;

namespace Elastickv.Node.Redis.PubSub;

/// <summary>
/// The messages that wait to be sent to one connection. Any thread may deliver; the connection takes them.
/// </summary>
internal sealed class Subscriber
{
    private const int MostMessages = 1024;

    private readonly Channel<byte[]> _messages = Channel.CreateBounded<byte[]>(MostMessages);

    /// <summary>The queued, encoded messages. Completed on overflow, which closes the connection.</summary>
    public ChannelReader<byte[]> Messages => _messages.Reader;

    public void Deliver(byte[] message)
    {
        if (!_messages.Writer.TryWrite(message))
            _messages.Writer.TryComplete();
    }
}
