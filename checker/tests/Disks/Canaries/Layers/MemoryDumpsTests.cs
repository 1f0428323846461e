using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class MemoryDumpsTests
{
    [TestCase("0xc0000182AT:", "\t0xWORD", 1, 8)]
    [TestCase("0x5a82AT <main.dek+16>:", "\t0xWORD", 4, 4)]
    [TestCase("0x000000c000041eAT: ", " 0xWORD ", 8, 2)]
    [TestCase("0x000000c000041eAT: ", "<0xWORD <runtime.add+0x00000000000000ad> ", 8, 2)]
    [TestCase("12:00:01 n1 | 0xc0000182AT:", "   0xWORD", 8, 4)]
    [TestCase("\t0x00AT: ", " WORD", 1, 16)]
    [TestCase("0000AT", " WORD", 8, 2)]
    [TestCase("main.seal({", "0xWORD, ", 8, 4)]
    public void A_key_is_found_in_a_dump_and_other_bytes_are_not(string address, string word, int size, int perLine)
    {
        Assert.That(Leaks(Sketch.Key(1)), Is.True);
        Assert.That(Leaks([.. Sketch.Key(1).Select(value => (byte)~value)]), Is.False);

        bool Leaks(byte[] bytes)
        {
            var lines = bytes.Chunk(size)
                .Select(one => word.Replace("WORD", Convert.ToHexStringLower([.. Enumerable.Reverse(one)])))
                .Chunk(perLine)
                .Select((words, line) => address.Replace("AT", $"{line * size * perLine:x2}") + string.Concat(words));
            var node = Sketch.Node("n1").WithFile("node.log", Encoding.ASCII.GetBytes(string.Join('\n', lines)));
            return new CanaryScanChecker().Check(Sketch.Run(node), CancellationToken.None).Findings
                .Any(found => found.Kind == "key-leak");
        }
    }
}
