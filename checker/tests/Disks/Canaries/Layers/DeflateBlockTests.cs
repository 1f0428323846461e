using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>The probe on stored blocks and on those with fixed codes, on both sides of what is legal.</summary>
internal sealed class DeflateBlockTests
{
    [Test]
    public void A_stream_must_be_long_enough_for_a_value([Values(15, 16)] int length)
    {
        Assert.That(Passes(new ForgedDeflate().Stored(length, last: true)), Is.EqualTo(length == 16));
        Assert.That(Passes(new ForgedDeflate().Stored(7).Block(1, last: true).Literals(length - 7).End()), Is.EqualTo(length == 16));
        foreach (var literal in new[] { 0, 143, 144, 255 })
            Assert.That(Passes(new ForgedDeflate().Block(1, last: true).Literals(length, literal).End()), Is.EqualTo(length == 16));
    }

    [Test]
    public void A_stored_block_with_a_wrong_length_complement_is_rejected() => Assert.That(Passes(new ForgedDeflate().Number(0, 8).Number(20, 16).Number(~21, 16)), Is.False);

    [Test]
    public void Damage_after_a_long_enough_stored_block_is_ignored([Values(15, 16)] int length) =>
        Assert.That(Passes(new ForgedDeflate().Stored(length).Block(3)), Is.EqualTo(length == 16));

    [Test]
    public void The_probe_checks_only_the_first_four_blocks([Values(3, 4)] int empty) =>
        Assert.That(Passes(Enumerable.Range(0, empty).Aggregate(new ForgedDeflate(), (stream, _) => stream.Stored(0)).Block(3)), Is.EqualTo(empty == 4));

    [Test]
    public void The_probe_checks_only_the_first_48_symbols([Values(47, 48)] int literals) =>
        Assert.That(Passes(new ForgedDeflate().Block(1, last: true).Literals(literals).Symbol(286)), Is.EqualTo(literals == 48));

    [Test]
    public void A_copy_extends_the_distance_allowed_for_the_next_copy()
    {
        foreach (var length in ForgedDeflate.Lengths.SelectMany(first => new[] { first - 1, first }).Skip(1))
        {
            Assert.That(MayReach(TextOf(1).Copy(length, 1), length + 1), Is.True, $"{length}");
            Assert.That(MayReach(TextOf(1).Copy(length, 1), length + 2), Is.False, $"{length}");
        }
    }

    [Test]
    public void No_copy_reaches_before_the_beginning()
    {
        foreach (var distance in ForgedDeflate.Distances.SelectMany(first => new[] { first, first + 1 }))
            Assert.That((MayReach(TextOf(distance), distance), MayReach(TextOf(distance - 1), distance)), Is.EqualTo((true, false)), $"{distance}");
    }

    [Test]
    public void Distance_code_30_is_rejected() => Assert.That(Passes(TextOf(33_000).Symbol(257).Code(30, 5)), Is.False);

    [Test]
    public void A_dynamic_block_needs_legal_codes() => Assert.That(Passes(new ForgedDeflate().Block(2)), Is.False);

    private static bool Passes(ForgedDeflate stream) => DeflateProbe.LooksValid(stream.ToArray());

    private static bool MayReach(ForgedDeflate stream, int distance) => Passes(stream.Copy(16, distance).End());

    /// <summary>So many bytes in blocks of which all is looked at, and the beginning of the last block.</summary>
    private static ForgedDeflate TextOf(int length)
    {
        var stream = new ForgedDeflate().Block(1);
        for (var (written, symbols) = (0, 1); written < length; symbols++)
        {
            var step = written == 0 || length - written < 3 ? 1 : Math.Min(258, length - written);
            stream = step == 1 ? stream.Literals(1) : stream.Copy(step, 1);
            written += step;
            if (symbols % 47 == 0)
                stream.End().Block(1);
        }

        return stream.End().Block(1, last: true);
    }
}
