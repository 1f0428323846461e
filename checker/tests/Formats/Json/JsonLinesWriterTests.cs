using Elastickv.Jepsen.Checker.Formats.Json;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Json;

internal sealed class JsonLinesWriterTests
{
    [Test]
    public void Each_call_is_flushed_and_the_file_is_closed_at_the_end()
    {
        var file = new MemoryStream();
        using (var writer = new JsonLinesWriter<int>(new BufferedStream(file), (json, number) => json.WriteNumberValue(number)))
        {
            writer.Append([1, 2]);
            writer.Append([3]);
            Assert.That(TextOf(file.ToArray()), Is.EqualTo("1\n2\n3\n"));
        }
        Assert.That(file.CanWrite, Is.False);
    }
}
