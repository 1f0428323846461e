using Google.Protobuf;

namespace Elastickv.Jepsen.Workloads.Tampering;

/// <summary>Encodes protobuf messages of which the suite has no contract.</summary>
internal static class Protobuf
{
    /// <summary>Encodes a message whose fields, numbered from 1, are each a <c>ulong</c> or bytes.</summary>
    public static byte[] Encode(params object[] fields)
    {
        using var message = new MemoryStream();
        using var output = new CodedOutputStream(message, leaveOpen: true);
        foreach (var (at, field) in fields.Index())
        {
            output.WriteTag(at + 1, field is ulong ? WireFormat.WireType.Varint : WireFormat.WireType.LengthDelimited);
            if (field is ulong number)
                output.WriteUInt64(number);
            else
                output.WriteBytes(ByteString.CopyFrom((byte[])field));
        }

        output.Flush();
        return message.ToArray();
    }
}
