using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Canaries;

/// <summary>
/// Pads canaries to a configured size and content. The padding is derived from the canary, so the history stores only
/// the canary and any changed byte is detected.
/// </summary>
/// <param name="Size">The value size in bytes; at least a canary's length is used.</param>
/// <param name="Shape">The kind of padding.</param>
internal sealed record ValueForm(int Size, ValueShape Shape)
{
    private const byte EnvelopeVersion = 1;

    private static readonly string[] Words = ["ledger", "quorum", "of", "the", "leader", "and", "term", "snapshot", "was", "sealed", "under", "a", "key"];

    /// <summary>Whether values are nothing but their canary.</summary>
    public bool IsPlain => Size <= CanaryCodec.TextLength && Shape is not (ValueShape.EnvelopeFirst or ValueShape.Odd);

    /// <summary>
    /// The lengths of extra test values that are too short for a canary, chosen around the 34-byte envelope overhead
    /// (spec §2.3).
    /// </summary>
    public ImmutableArray<int> ShortLengths => Shape switch
    {
        ValueShape.Empty => [0],
        ValueShape.Odd => [0, 1, 33, 34, 35],
        _ => [],
    };

    /// <summary>Expands a canary to the full padded value that is sent to the node.</summary>
    public byte[] Fill(ReadOnlySpan<byte> canary)
    {
        var random = new SeededRandom(BitConverter.ToUInt64(SHA256.HashData(canary)));
        var look = LookOf(random);
        var head = look.First is null ? 0 : 1;
        var value = new byte[Math.Max(look.Size, head + canary.Length)];
        value.AsSpan(0, head).Fill(look.First.GetValueOrDefault());
        canary.CopyTo(value.AsSpan(head));
        var rest = value.AsSpan(head + canary.Length);
        if (look.Filling == ValueShape.Text)
            FillWithWords(rest, random);
        else if (look.Filling == ValueShape.Compressible)
            rest.Fill((byte)'a');
        else
            FillWithBytes(rest, random);
        return value;
    }

    /// <summary>Returns the canary in a correctly padded value, or any other value unchanged.</summary>
    public ReadOnlyMemory<byte> Strip(ReadOnlyMemory<byte> value)
    {
        for (var head = 0; head <= 1 && head + CanaryCodec.TextLength <= value.Length; head++)
        {
            var canary = value.Slice(head, CanaryCodec.TextLength);
            if (CanaryCodec.IsCanary(canary.Span) && Fill(canary.Span).AsSpan().SequenceEqual(value.Span))
                return canary;
        }

        return value;
    }

    private PaddingLayout LookOf(SeededRandom random) => Shape switch
    {
        ValueShape.EnvelopeFirst => new PaddingLayout(EnvelopeVersion, Size, ValueShape.Random),
        ValueShape.Odd => PaddingLayout.Odd(random),
        _ => new PaddingLayout(null, Size, Shape),
    };

    private static void FillWithBytes(Span<byte> rest, SeededRandom random)
    {
        for (var i = 0; i < rest.Length; i += sizeof(ulong))
        {
            var bytes = BitConverter.GetBytes(random.NextUInt64()).AsSpan();
            bytes[..Math.Min(bytes.Length, rest.Length - i)].CopyTo(rest[i..]);
        }
    }

    private static void FillWithWords(Span<byte> rest, SeededRandom random)
    {
        while (!rest.IsEmpty)
        {
            var word = Encoding.ASCII.GetBytes($" {random.Pick(Words)}").AsSpan();
            var length = Math.Min(word.Length, rest.Length);
            word[..length].CopyTo(rest);
            rest = rest[length..];
        }
    }
}
