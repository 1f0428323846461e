using System.Globalization;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>Lengths of codes are written as words: a length, <c>r3</c> for the last one three times more, <c>z9</c> for nine zeros.</summary>
internal sealed class DeflateCodesTests
{
    /// <summary>The symbols in which lengths are written here: their codes are 0, 10, 110 and so on, and the last is seven ones.</summary>
    private static readonly int[] Symbols = [0, 3, 15, 17, 2, 16, 1, 18];
    private static readonly int[] Order = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];

    [TestCase(257, 2, "1 z138 z117 1 1 1", true, TestName = "Two_codes_of_one_bit_fill_the_space")]
    [TestCase(257, 1, "z138 z118 1 0", true, TestName = "One_code_or_none_may_leave_space")]
    [TestCase(257, 4, "3 r6 z10 z138 z101 3 2 r3", true, TestName = "Lengths_may_be_repeated_up_to_the_last")]
    [TestCase(286, 30, "1 z138 z117 1 z59", true, TestName = "There_may_be_286_literals_and_30_distances")]
    [TestCase(287, 1, "1 z138 z117 1 z31", false, TestName = "There_are_not_287_literals")]
    [TestCase(257, 31, "1 z138 z117 1 z31", false, TestName = "There_are_not_31_distances")]
    [TestCase(257, 1, "1 1 z138 z117 1", false, TestName = "The_end_of_the_block_needs_a_code")]
    [TestCase(257, 1, "2 z138 z117 1 1", false, TestName = "Longer_literals_leave_no_space")]
    [TestCase(257, 2, "1 z138 z117 1 1 15", false, TestName = "Longer_distances_leave_no_space")]
    [TestCase(257, 3, "1 z138 z117 1 1 1 1", false, TestName = "There_are_not_three_codes_of_one_bit")]
    [TestCase(257, 1, "r3 z138 z115 1 1", false, TestName = "The_first_length_repeats_none")]
    [TestCase(257, 2, "1 z138 z117 1 z3", false, TestName = "No_repetition_goes_beyond_the_last_length")]
    public void Codes_are_legal_as_the_RFC_says(int literals, int distances, string lengths, bool isLegal) =>
        Assert.That(LookLegal(Header(literals, distances, lengths).ToArray()), Is.EqualTo(isLegal));

    [Test]
    public void Codes_that_are_cut_off_may_be_legal()
    {
        var header = Header(257, 4, "3 r6 z10 z138 z101 3 2 r3").ToArray(zeros: 0);

        Assert.That(Enumerable.Range(0, header.Length).Where(length => !LookLegal(header[..length])), Is.Empty);
    }

    [Test]
    public void An_incomplete_code_length_alphabet_is_rejected() => Assert.That(LookLegal(new byte[400]), Is.False);

    private static bool LookLegal(byte[] header)
    {
        var bits = new DeflateBits(header);
        return DeflateCodes.LookLegal(ref bits);
    }

    private static ForgedDeflate Header(int literals, int distances, string lengths)
    {
        var stream = new ForgedDeflate().Number(literals - 257, 5).Number(distances - 1, 5).Number(Order.Length - 4, 4);
        foreach (var symbol in Order)
            stream.Number(Math.Min(7, Array.IndexOf(Symbols, symbol) + 1), 3);
        foreach (var word in lengths.Split(' '))
        {
            var number = int.Parse(word.TrimStart('r', 'z'), CultureInfo.InvariantCulture);
            var (symbol, least, bits) = word[0] switch { 'r' => (16, 3, 2), 'z' => number < 11 ? (17, 3, 3) : (18, 11, 7), _ => (number, 0, 0) };
            var ones = Array.IndexOf(Symbols, symbol);
            stream.Number(-1, ones).Number(0, ones < 7 ? 1 : 0).Number(number - least, bits);
        }

        return stream;
    }
}
