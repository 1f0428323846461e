using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Engine.Transport;

internal sealed class CommandStreamTests
{
    [Test]
    public async Task The_stream_connects_to_the_input_and_output_of_the_program()
    {
        await using var stream = CommandStream.Start("cat", []);
        var answer = new byte[5];

        await stream.WriteAsync("hello"u8.ToArray());
        await stream.ReadExactlyAsync(answer);

        Assert.That(answer, Is.EqualTo("hello"u8.ToArray()));
    }

    [Test]
    public async Task A_program_that_exits_without_output_is_reported_with_its_stderr()
    {
        await using var stream = CommandStream.Start("sh", ["-c", "echo 'Permission denied (publickey).' >&2; exit 255"]);

        Assert.That(async () => await stream.ReadAsync(new byte[1].AsMemory()), Throws.TypeOf<IOException>().With.Message.Contains("Permission denied"));
    }

    [Test]
    public void A_program_that_is_not_there_is_named() =>
        Assert.That(() => CommandStream.Start("no-such-program", []), Throws.TypeOf<IOException>().With.Message.Contains("no-such-program"));
}
