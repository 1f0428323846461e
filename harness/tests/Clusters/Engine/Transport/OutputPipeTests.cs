using System.Text;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Engine.Transport;

internal sealed class OutputPipeTests
{
    private readonly StringBuilder _errors = new();

    [SetUp]
    public void SetUp() => _errors.Clear();

    [Test]
    public async Task Stdout_and_stderr_are_separated()
    {
        var output = "";

        await RunAsync([new(false, "da"u8.ToArray()), new(true, "oh"u8.ToArray()), new(false, "ta"u8.ToArray())], async stream => output = await new StreamReader(stream).ReadToEndAsync());

        Assert.That((output, _errors.ToString()), Is.EqualTo(("data", "oh")));
    }

    [Test]
    public async Task Unread_output_does_not_block_the_pipe()
    {
        var much = Enumerable.Repeat(new LogFrame(false, new byte[100_000]), 20).Append(new(true, "end"u8.ToArray()));

        await RunAsync(much, _ => Task.CompletedTask);

        Assert.That(_errors.ToString(), Is.EqualTo("end"));
    }

    [Test]
    public void A_broken_connection_is_an_error_and_not_the_end_of_the_output()
    {
        var seen = "nothing";

        Assert.That(async () => await RunAsync(BreaksOff(), ReadAsync), Throws.TypeOf<IOException>().With.Message.EqualTo("cut"));
        Assert.That(seen, Is.EqualTo("cut"));

        async Task ReadAsync(Stream stream)
        {
            try
            {
                await stream.CopyToAsync(Stream.Null);
            }
            catch (IOException e)
            {
                seen = e.Message;
            }
        }
    }

    [Test]
    public void A_reader_exception_is_propagated() =>
        Assert.That(async () => await RunAsync([new(false, "x"u8.ToArray())], _ => throw new InvalidDataException("no archive")), Throws.TypeOf<InvalidDataException>());

    private static IEnumerable<LogFrame> BreaksOff()
    {
        yield return new(false, "da"u8.ToArray());
        throw new IOException("cut");
    }

    private Task RunAsync(IEnumerable<LogFrame> frames, Func<Stream, Task> read) => OutputPipe.RunAsync(frames.ToAsyncEnumerable(), read, text => _errors.Append(text));
}
