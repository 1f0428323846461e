using System.IO.Pipelines;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Engine.Transport;

internal sealed class TimedStreamTests
{
    [Test]
    public async Task Data_that_arrives_before_the_timeout_is_returned()
    {
        await using var stream = new TimedStream(new MemoryStream([1, 2, 3]), TimeSpan.FromHours(1), TimeProvider.System, _ => new TimeoutException());
        var buffer = new byte[8];

        Assert.That(await stream.ReadAtLeastAsync(buffer, 8, throwOnEndOfStream: false), Is.EqualTo(3));
    }

    /// <summary>A frame of a log must come whole, or only its first piece would have a time.</summary>
    [Test]
    public async Task A_read_waits_until_its_buffer_is_full()
    {
        var pipe = new Pipe();
        await using var stream = new TimedStream(pipe.Reader.AsStream(), TimeSpan.FromHours(1), TimeProvider.System, _ => new TimeoutException());
        var read = stream.ReadAsync(new byte[4].AsMemory()).AsTask();

        await pipe.Writer.WriteAsync(new byte[1]);
        await pipe.Writer.WriteAsync(new byte[3]);

        Assert.That(await read, Is.EqualTo(4));
    }

    [Test]
    public async Task A_timeout_throws_the_configured_exception()
    {
        var silent = new Pipe();
        await using var stream = new TimedStream(silent.Reader.AsStream(), TimeSpan.FromMilliseconds(1), TimeProvider.System, _ => new TimeoutException("silent"));

        Assert.That(async () => await stream.ReadAsync(new byte[1].AsMemory()), Throws.TypeOf<TimeoutException>().With.Message.EqualTo("silent"));
    }

    [Test]
    public async Task A_cancelled_read_is_not_reported_as_a_timeout()
    {
        var silent = new Pipe();
        await using var stream = new TimedStream(silent.Reader.AsStream(), TimeSpan.FromHours(1), TimeProvider.System, _ => new TimeoutException("silent"));
        using var cancellation = new CancellationTokenSource();
        var read = stream.ReadAsync(new byte[1].AsMemory(), cancellation.Token).AsTask();

        await cancellation.CancelAsync();

        Assert.That(async () => await read, Throws.InstanceOf<OperationCanceledException>());
    }
}
