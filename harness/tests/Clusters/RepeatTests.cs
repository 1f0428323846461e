using Elastickv.Jepsen.Harness.Clusters;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class RepeatTests
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _time = new();
    private int _asked;

    [Test]
    public async Task UntilAsync_polls_until_the_result_is_accepted()
    {
        var answer = await PassingAsync(Repeat.UntilAsync(AskAsync, count => count == 3, Pause, Timeout.InfiniteTimeSpan, _time, CancellationToken.None));

        Assert.That((answer, _asked), Is.EqualTo((3, 3)));
    }

    [Test]
    public async Task A_rejected_result_is_not_disposed()
    {
        await using var answer = new MemoryStream();

        await PassingAsync(
            Repeat.UntilAsync(
                _ => Task.FromResult(answer),
                _ => ++_asked == 3,
                Pause,
                Timeout.InfiniteTimeSpan,
                _time,
                CancellationToken.None));

        Assert.That((_asked, answer.CanRead), Is.EqualTo((3, true)));
    }

    [Test]
    public async Task UntilAsync_returns_the_last_result_on_timeout()
    {
        var answer = await PassingAsync(Repeat.UntilAsync(AskAsync, _ => false, Pause, TimeSpan.FromSeconds(5), _time, CancellationToken.None));

        Assert.That(answer, Is.EqualTo(_asked).And.InRange(2, 7));
    }

    [Test]
    public async Task UntilAsync_does_not_retry_after_an_exception()
    {
        await Assert.ThrowsAsync<IOException>(() => Repeat.UntilAsync(_ => FailAsync(), Pause, Timeout.InfiniteTimeSpan, _time, CancellationToken.None));

        Assert.That(_asked, Is.EqualTo(1));
    }

    [TestCase(4, 4)]
    [TestCase(2, 2)]
    public async Task TryAsync_retries_up_to_the_attempt_limit(int tries, int asked)
    {
        await Assert.ThrowsAsync<IOException>(() => PassingAsync(Repeat.TryAsync(_ => FailAsync(), failure => failure is IOException, tries, Pause, _time, CancellationToken.None)));

        Assert.That(_asked, Is.EqualTo(asked));
    }

    [Test]
    public async Task TryAsync_does_not_retry_a_permanent_failure()
    {
        await Assert.ThrowsAsync<IOException>(() => Repeat.TryAsync(_ => FailAsync(), failure => failure is FormatException, 4, Pause, _time, CancellationToken.None));

        Assert.That(_asked, Is.EqualTo(1));
    }

    [Test]
    public async Task Cancellation_interrupts_the_delay_between_attempts()
    {
        using var stop = new CancellationTokenSource();
        var asking = Repeat.UntilAsync(AskAsync, _ => false, Pause, Timeout.InfiniteTimeSpan, _time, stop.Token);
        await stop.CancelAsync();

        Assert.That(async () => await asking, Throws.InstanceOf<OperationCanceledException>());
    }

    private Task<int> AskAsync(CancellationToken cancellationToken) => Task.FromResult(++_asked);

    private Task<bool> FailAsync()
    {
        _asked++;
        throw new IOException("no");
    }

    /// <summary>Lets time pass until the task is over.</summary>
    private async Task<T> PassingAsync<T>(Task<T> task)
    {
        while (!task.IsCompleted)
        {
            _time.Advance(Pause);
            await Task.Yield();
        }

        return await task;
    }
}
