using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Operations;

[TestFixture]
internal sealed class ValueCodesTests
{
    /// <summary>Longer than what is kept as bytes.</summary>
    private const int Long = 100_000;

    private static OperationValue[] Values =>
    [
        OperationValue.Nil, OperationValue.Of(0), OperationValue.Of(-1), OperationValue.Of(long.MinValue), OperationValue.Of(long.MaxValue), OperationValue.Of(1L << 62),
        OperationValue.Of(""),
        OperationValue.Of("0"),
        OperationValue.Of("a"),
        OperationValue.Of("\0"),
        OperationValue.Of("a\0"),
        OperationValue.Of("ä"),
        OperationValue.Of("\ud800"),
        OperationValue.Of("\ufffd"),
        OperationValue.Of(new Word("a")), OperationValue.Of([OperationValue.Of("a")]),
        OperationValue.Of(new string('a', Long)), OperationValue.Of(new string('a', Long + 1)), OperationValue.Of(new string('a', Long) + "b"),
    ];

    [Test]
    public void Values_share_a_code_exactly_when_they_are_equal()
    {
        var codes = new ValueCodes();

        var first = Values.Select(value => codes[value]).ToList();

        Assert.Multiple(() =>
        {
            Assert.That(first, Is.Unique);
            Assert.That(first[0], Is.EqualTo(ValueCodes.Nil));
            Assert.That(Values.Select(value => codes[value]), Is.EqualTo(first));
            Assert.That(first.Select(codes.ValueOf), Is.EqualTo(Values));
        });
    }

    [Test]
    public void A_text_has_one_code_however_it_is_read()
    {
        var codes = new ValueCodes();
        var random = new Random(1);
        var expected = new Dictionary<string, long>(StringComparer.Ordinal);

        // Some megabytes of texts, many of them alike in all but one place.
        for (var i = 0; i < 50_000; i++)
        {
            var text = new string('x', random.Next(200)) + random.Next(200) + new string('y', random.Next(3));
            var code = random.Next(2) == 0 ? codes[OperationValue.Of(text)] : codes.OfText(System.Text.Encoding.ASCII.GetBytes(text));
            Assert.That(expected.TryAdd(text, code) || expected[text] == code, text);
        }

        Assert.Multiple(() =>
        {
            Assert.That(expected.Values, Is.Unique);
            Assert.That(expected.Select(entry => codes.ValueOf(entry.Value).Text), Is.EqualTo(expected.Keys));
        });
    }

    [TestCase(-(1L << 62))]
    [TestCase((1L << 62) - 1)]
    public void A_small_number_has_one_code_however_it_is_read(long number) => Assert.That(new ValueCodes()[OperationValue.Of(number)], Is.EqualTo(ValueCodes.OfSmall(number)));
}
