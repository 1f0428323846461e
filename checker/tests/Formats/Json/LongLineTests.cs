using System.Text;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Json;

internal sealed class LongLineTests
{
    [Test]
    public void A_line_without_end_is_refused_within_about_the_line_limit_of_memory()
    {
        using var letters = new Letters();
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.That(() => new LineBlockReader(letters, "test").Read(), Throws.TypeOf<MalformedInputException>());
        Assert.That(GC.GetAllocatedBytesForCurrentThread() - before, Is.LessThan(LineBlockReader.MaxLineBytes * 1.05));
    }

    [Test]
    public void Lines_of_several_blocks_are_read_whole([Values(-1, 0, 1)] int more, [Values("", "\nb", "\nb\n")] string rest)
    {
        var text = "a\n" + new string('x', (3 * LineBlockReader.BlockBytes) + more) + rest;
        var reader = new LineBlockReader(new MemoryStream(Encoding.ASCII.GetBytes(text)), "test");
        var blocks = new List<string>();
        for (var isLast = false; !isLast;)
        {
            var block = reader.Read();
            blocks.Add(Encoding.ASCII.GetString(block.Text));
            isLast = block.IsLast;
        }

        Assert.That(string.Concat(blocks), Is.EqualTo(text));
        Assert.That(blocks.SkipLast(1), Has.All.EndsWith("\n"));
    }

    private sealed class Letters : ReadOnlyStream
    {
        public override int Read(Span<byte> buffer)
        {
            buffer.Fill((byte)'a');
            return buffer.Length;
        }
    }
}
