using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

/// <summary>Runs of letters, against a search letter by letter.</summary>
internal sealed class RunWalkTests
{
    private const string Others = "*~\u0001\u007f\u00a7\u00ff";

    [Test]
    public void Finds_every_run_that_is_long_enough([Values(4, 20, 26, 32)] int shortest)
    {
        var letters = Alphabets.Base32;
        var random = new Random(shortest);
        for (var round = 0; round < 2_000; round++)
        {
            var text = Text(random, random.Next(300), 2 * shortest);

            var found = new List<(int Start, int End)>();
            for (var walk = new RunWalk(text, letters, shortest); walk.Next();)
                found.Add((walk.Start, walk.End));

            Assert.That(found, Is.EqualTo(RunsOf(text, letters).Where(run => run.End - run.Start >= shortest)), Convert.ToHexString(text));
        }
    }

    /// <summary>Runs of random lengths, with one foreign letter between them.</summary>
    private static byte[] Text(Random random, int length, int longest)
    {
        var text = new byte[length];
        for (var (i, left) = (0, random.Next(longest)); i < length; i++)
        {
            text[i] = (byte)(left > 0 ? "abcxyz234567"[random.Next(12)] : Others[random.Next(Others.Length)]);
            left = left > 0 ? left - 1 : random.Next(longest);
        }

        return text;
    }

    private static IEnumerable<(int Start, int End)> RunsOf(byte[] text, LetterSet letters)
    {
        var start = 0;
        for (var i = 0; i <= text.Length; i++)
        {
            if (i < text.Length && letters.Values.Contains(text[i]))
                continue;
            yield return (start, i);
            start = i + 1;
        }
    }
}
