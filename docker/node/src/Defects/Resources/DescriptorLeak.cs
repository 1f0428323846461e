using System.Net.Sockets;

namespace Elastickv.Node.Defects.Resources;

internal sealed class DescriptorLeak() : LeakPerWrite("descriptor-leak")
{
    public override string Summary => "The leader opens a socket for every write, and never closes it.";

    protected override object Acquire() => new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
}
