using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>With a packing that packs nothing.</summary>
internal sealed class UnpackedTextTests
{
    private const int Piece = 1 << 18;
    private const int Overlap = SegmentScanner.Overlap;
    private static readonly byte[] Plain = Scans.Noise(Piece + 10_000);
    private static readonly Packing AsItIs = new("nothing", 1, packed => packed);
    private static readonly Origin Somewhere = new(new DiskImage("n1", "final", []), DiskFile.Of("old", []), Place.Other, 0);

    [Test]
    public void Pieces_overlap_and_lack_nothing_that_was_read_ahead([Values(0, 50, 100, 101, 5_000, 20_000)] int ahead)
    {
        using var text = new UnpackedText(new MemoryStream(Plain), AsItIs, Somewhere, new UnpackBudget());
        Assert.That((text.Next(), text.Seen, text.Piece.SequenceEqual(Plain.AsSpan(0, Piece))), Is.EqualTo((true, 0, true)));

        var buffer = new byte[ahead];
        var read = text.OpenAt(Piece - 100).ReadAtLeast(buffer, ahead, throwOnEndOfStream: false);

        Assert.That(buffer.AsSpan(0, read).SequenceEqual(Plain.AsSpan(Piece - 100, Math.Min(ahead, 10_100))), Is.True);
        Assert.That((text.Next(), text.Seen, text.Piece.SequenceEqual(Plain.AsSpan(Piece - Overlap))), Is.EqualTo((true, Overlap, true)));
        Assert.That((text.Next(), text.IsProven, text.IsBroken), Is.EqualTo((false, true, false)));
    }

    [Test]
    public void Each_unpacked_byte_is_charged_to_the_budget_once([Values(100, Piece + 5_000)] int length, [Values(0, 1)] int spare)
    {
        var budget = new UnpackBudget(length + spare);
        using var text = new UnpackedText(new MemoryStream(Plain, 0, length), AsItIs, Somewhere, budget);

        Assert.That((Drain(text), budget.IsSpent(Somewhere)), Is.EqualTo((length, spare == 0)));
    }

    [Test]
    public void Unpacking_ends_with_the_step_that_spends_the_budget()
    {
        var budget = new UnpackBudget(Piece + 1);
        using var text = new UnpackedText(new MemoryStream(Plain), AsItIs, Somewhere, budget);

        Assert.That(Drain(text), Is.EqualTo(Piece + 4096));
        Assert.That(budget.Skipped, Is.EqualTo(new[] { (Somewhere, "exceeds the limit on decompressed data for one file") }));
    }

    [Test]
    public void A_broken_stream_is_confirmed_and_charged_only_if_it_filled_a_piece([Values(Piece - 1, Piece)] int length)
    {
        var budget = new UnpackBudget(length + 1);
        budget.Spend(Somewhere, 1);
        using var broken = new Failing(new InvalidDataException());
        using var text = new UnpackedText(new PrefixedStream(Plain.AsMemory(..length), broken), AsItIs, Somewhere, budget);

        Assert.That((Drain(text), text.IsProven, budget.IsSpent(Somewhere)), Is.EqualTo((length, length == Piece, length == Piece)));
    }

    [TestCase(typeof(InvalidDataException))]
    [TestCase(typeof(EndOfStreamException))]
    [TestCase(typeof(NotSupportedException))]
    public void A_damaged_stream_is_not_read_again(Type exception)
    {
        var budget = new UnpackBudget();
        using var broken = new Failing((Exception)Activator.CreateInstance(exception)!);
        using var text = new UnpackedText(broken, AsItIs, Somewhere, budget);

        Assert.That((text.Next(), text.Next(), text.IsBroken, broken.Reads), Is.EqualTo((false, false, true, 1)));
        Assert.That(budget.Skipped, Is.Empty);
    }

    [TestCase(typeof(IOException))]
    [TestCase(typeof(UnauthorizedAccessException))]
    [TestCase(typeof(OperationCanceledException))]
    [TestCase(typeof(OutOfMemoryException))]
    public void Other_failures_are_passed_on(Type exception)
    {
        using var text = new UnpackedText(new Failing((Exception)Activator.CreateInstance(exception)!), AsItIs, Somewhere, new UnpackBudget());

        Assert.That(() => text.Next(), Throws.TypeOf(exception));
    }

    [Test]
    public void Both_streams_are_closed()
    {
        var (packed, plain) = (new MemoryStream(), new MemoryStream());

        using (var text = new UnpackedText(packed, AsItIs with { Unpack = _ => plain }, Somewhere, new UnpackBudget()))
            text.Next();

        Assert.That((packed.CanRead, plain.CanRead), Is.EqualTo((false, false)));
    }

    [Test]
    public void A_file_that_cannot_seek_is_closed_again()
    {
        var stream = Packing.Gzip.Unpack(new MemoryStream())!;

        Assert.That(UnpackBudget.OpenAt(new DiskFile("old", 9, () => stream), 3), Is.Null);
        Assert.That(stream.CanRead, Is.False);
    }

    [Test]
    public void Disposing_the_text_also_disposes_its_read_ahead_streams()
    {
        var text = new UnpackedText(new MemoryStream(Plain), AsItIs, Somewhere, new UnpackBudget());
        var ahead = text.OpenAt(0);
        Assert.That(ahead.ReadByte(), Is.EqualTo(Plain[0]));

        text.Dispose();

        Assert.That(() => ahead.ReadByte(), Throws.TypeOf<ObjectDisposedException>());
    }

    private static int Drain(UnpackedText text)
    {
        var length = 0;
        while (text.Next())
            length += text.Piece.Length - text.Seen;
        return length;
    }

    private sealed class Failing(Exception exception) : ReadOnlyStream
    {
        public int Reads { get; private set; }

        public override int Read(Span<byte> buffer)
        {
            Reads++;
            throw exception;
        }
    }
}
