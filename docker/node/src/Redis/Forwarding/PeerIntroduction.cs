using System.Text;

namespace Elastickv.Node.Redis.Forwarding;

/// <summary>
/// The CLIENT SETNAME handshake that marks a forwarding connection. The receiver never forwards its commands again,
/// which prevents loops. Upstream treats it as an ordinary name.
/// </summary>
internal static class PeerIntroduction
{
    private const string Name = "elastickv-forward";

    public static ReadOnlyMemory<byte> Request { get; } =
        Encoding.ASCII.GetBytes($"*3\r\n$6\r\nCLIENT\r\n$7\r\nSETNAME\r\n${Name.Length}\r\n{Name}\r\n");

    public static bool IsName(ReadOnlySpan<byte> name) => name.SequenceEqual("elastickv-forward"u8);
}
