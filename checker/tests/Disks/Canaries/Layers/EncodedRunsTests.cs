using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class EncodedRunsTests
{
    private const char Foreign = '\u00FF';
    private static readonly string[] Fillings = ["a", "a", "\u00C3\u00A9", "a\0", "\u00E9\0", "\0", "\u0001", "\u00FF", "\u00FF\u0001"];

    [Test]
    public void The_runs_are_those_that_a_plain_search_finds([Values(16, 19, 23, 43, 70)] int shortest)
    {
        var random = new Random(shortest);
        for (var round = 0; round < 100; round++)
        {
            var parts = Enumerable.Range(0, 12).Select(_ => Views.Repeat(Fillings[random.Next(Fillings.Length)], random.Next(random.Next(12) == 0 ? 400 : shortest + 4)));
            var text = string.Concat(parts);

            Assert.That(Find(text, shortest).Distinct().Order(), Is.EqualTo(PlainSearch(Views.Bytes(text)).Where(run => run.End - run.Start >= shortest).Order()));
        }
    }

    [TestCase("text", "aaaaaaaaaaaaaaaaaaa")]
    [TestCase("text", "aaaaaaaaaaaaaaaa")]
    [TestCase("latin", "\u0001\u00C3\u00A9aaaaaaaaaaaaaaaa")]
    [TestCase("wide", "\0\u00E9\0\u00E9\0\u00E9\0\u00E9\0\u00E9\0\u00E9\0\u00E9\0\u00E9")]
    [TestCase("wide", "\u00E9\0\u00E9\0\u00E9\0\u00E9\0\u00E9\0\u00E9\0\u00E9\0\u00E9\0\u00E9\0\u00E9")]
    public void A_text_may_be_one_run_of_the_shortest_length(string kind, string text)
    {
        Assert.That(Find(text, text.Length), Is.EqualTo(new[] { (kind, 0, text.Length) }));
        Assert.That(Find(text, text.Length + 1), Is.Empty);
    }

    [TestCase("a")]
    [TestCase("\u00C3\u00A9")]
    [TestCase("\u00C3\u00A9\u0001")]
    [TestCase("a\0")]
    [TestCase("a\u00E2\u0082\u00ACaaaaaaaaaaaaaaaaaaaa")]
    public void A_long_run_is_visited_once(string filling)
    {
        for (var at = 0; at < 8; at++)
            Assert.That(Find(new string(Foreign, at) + Views.Repeat(filling, 300), 16), Is.Not.Empty.And.Unique);
    }

    [TestCase(19, 1, 1)]
    [TestCase(20, 1, 0)]
    [TestCase(20, 0, 1)]
    public void A_run_that_ended_in_the_piece_before_is_not_visited_again(int seen, int behind, int visits) =>
        Assert.That(Find(new string('a', 20) + new string(Foreign, behind), 16, seen), Has.Count.EqualTo(visits));

    /// <summary>Each byte of the noise may stand in quoted text, but they are no UTF-8.</summary>
    [TestCase(16, 3)]
    [TestCase(19, 4)]
    [TestCase(26, 5)]
    [TestCase(43, 10)]
    [TestCase(86, 16)]
    public void Binary_data_is_decoded_only_where_it_has_enough_text_grams_for_the_shortest_run(int shortest, int grams)
    {
        foreach (var noise in new[] { "\u0080\u0080", "\u00C2\u00C2", "\u00E1\u0080", "a\u0080", "\u00C2a" })
        {
            foreach (var before in new[] { 0, 40, 62, 64, 130 })
            {
                string Around(string text) => Views.Repeat(noise, before) + text + Views.Repeat(noise, 50);
                Assert.That(Find(Around(Views.Repeat("text", grams)), shortest), Is.Not.Empty);
                for (var gap = 0; gap < grams; gap++)
                    Assert.That(Find(Around(Views.Repeat("text", gap) + noise + noise + Views.Repeat("text", grams - 1)), shortest), Is.Empty);
            }
        }
    }

    private static List<(string Kind, int Start, int End)> Find(string text, int shortest, int seen = 0)
    {
        var visitor = new Visitor();
        EncodedRuns.Find(Views.Bytes(text), new EncodedRuns.Wanted(shortest, seen), visitor);
        return visitor.Runs;
    }

    private static IEnumerable<(string Kind, int Start, int End)> PlainSearch(byte[] text) =>
    [
        .. Chains(text, 1, Alphabets.Quoted.Contains).Select(run => ("text", run.Start, run.End)),
        .. Chains(text, 1, Alphabets.Latin.Contains).Where(run => text.AsSpan(run.Start..run.End).Contains((byte)0xC3)).Select(run => ("latin", run.Start, run.End)),
        .. Chains(text, 2, value => value == 0).Select(run => ("wide", Math.Max(0, run.Start - 1), Math.Min(text.Length, run.End))),
    ];

    private static IEnumerable<(int Start, int End)> Chains(byte[] text, int step, Func<byte, bool> belongs)
    {
        for (var start = 0; start < text.Length; start++)
        {
            if (!belongs(text[start]) || (start >= step && belongs(text[start - step])))
                continue;
            var end = start;
            while (end < text.Length && belongs(text[end]))
                end += step;
            yield return (start, end);
        }
    }

    private sealed class Visitor : IRunVisitor
    {
        public List<(string Kind, int Start, int End)> Runs { get; } = [];

        public void Text(ReadOnlySpan<byte> run, int offset) => Runs.Add(("text", offset, offset + run.Length));

        public void Latin(ReadOnlySpan<byte> run, int offset) => Runs.Add(("latin", offset, offset + run.Length));

        public void Wide(ReadOnlySpan<byte> run, int offset) => Runs.Add(("wide", offset, offset + run.Length));
    }
}
