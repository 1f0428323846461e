using System.Text;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class RandomLookTests
{
    [TestCase(12, 0x80, true)]
    [TestCase(11, 0x80, false)]
    [TestCase(16, 0x00, false)]
    public void Bytes_look_random_if_three_quarters_are_distinct_and_some_are_high(int different, int first, bool isRandom) =>
        Assert.That(RandomnessHeuristic.LooksRandom([.. Enumerable.Range(0, 16).Select(i => (byte)(first + (i % different)))]), Is.EqualTo(isRandom));

    [TestCase("aZ zA 0m 9M ....", true)]
    [TestCase("aZ zA 0m 9M .....", false)]
    [TestCase("aZ zA 0m 99 ....", false)]
    [TestCase("aZ0aZ0aZ0aZ0aZ0", false)]
    public void Text_looks_random_if_the_character_class_changes_once_in_four(string text, bool isRandom) =>
        Assert.That(RandomnessHeuristic.LooksRandom(Encoding.ASCII.GetBytes(text)), Is.EqualTo(isRandom));
}
