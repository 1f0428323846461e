using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine.Entries;
using Google.Protobuf;

namespace Elastickv.Node.Redis.Requests;

/// <summary>The state machine payload of client commands: opcode 0x00 and a <see cref="Request"/> (spec §6).</summary>
internal static class ReplicatedRequest
{
    public static byte[] Encode(ulong timestamp, IReadOnlyList<Arguments> commands, bool isMulti)
    {
        var request = new Request { Timestamp = timestamp, Multi = isMulti, Commands = { commands.Select(Wrap) } };
        var payload = new byte[1 + request.CalculateSize()];
        payload[0] = (byte)Opcode.Single;
        request.WriteTo(payload.AsSpan(1));
        return payload;
    }

    /// <summary>Refers to the client's bytes, so that they are copied only into the payload.</summary>
    private static Command Wrap(Arguments words) => new()
    {
        Args = { Enumerable.Range(0, words.Count).Select(i => UnsafeByteOperations.UnsafeWrap(words.Memory(i))) },
    };
}
