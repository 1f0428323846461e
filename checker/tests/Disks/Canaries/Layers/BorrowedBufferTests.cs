using System.Buffers;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>Decoders are called for every run of a disk: what they take from the pool they give back.</summary>
internal sealed class BorrowedBufferTests
{
    private static readonly Dictionary<string, Action<ReadOnlySpan<byte>, IViewSink>> Decoders = new()
    {
        ["escapes"] = EscapedText.Decode,
        ["percent"] = PercentText.Decode,
        ["signs"] = SignText.Decode,
        ["Latin-1"] = Latin1Text.Decode,
        ["wide"] = WideText.Decode,
        ["old"] = OldText.Decode,
        ["numbers"] = NumberText.Decode,
        ["words"] = (run, sink) => Words.Decode(run, 16, sink),
        ["packed"] = (_, _) => new UnpackedText(Stream.Null, Packing.Gzip, default, new UnpackBudget()).Dispose(),
    };

    private static IEnumerable<string> Names => Decoders.Keys;

    /// <summary>The pool may drop a buffer of itself at a collection, but not in every attempt.</summary>
    [TestCaseSource(nameof(Names))]
    public void Decoders_return_their_buffers_to_the_pool(string decoder) => Assert.That(Enumerable.Range(0, 10).Any(_ => KeepsThePool(decoder)), Is.True);

    private static bool KeepsThePool(string decoder)
    {
        var before = NextOfEachSize();
        Views.Of(Decoders[decoder], new string('A', 40) + @" \n %41 =41 " + Views.Repeat("41 ", 16));
        return NextOfEachSize().SequenceEqual(before);
    }

    private static List<byte[]> NextOfEachSize()
    {
        var buffers = Enumerable.Range(4, 15).Select(bits => ArrayPool<byte>.Shared.Rent(1 << bits)).ToList();
        buffers.ForEach(buffer => ArrayPool<byte>.Shared.Return(buffer));
        return buffers;
    }
}
