using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class DeadlineTests
{
    private readonly ManualTime _time = new();

    private Deadline Deadline => new("the run", TimeSpan.FromSeconds(9)) { Time = _time, FindAwaited = () => "n2" };

    [Test]
    public async Task Late_work_is_given_up_even_if_it_returns_or_ignores_the_cancellation([Values] bool returns)
    {
        var result = new TaskCompletionSource<int>();
        var running = Deadline.RunAsync(Work, CancellationToken.None);

        await Eventually.IsTrue(HasEnded, "the work is given up");

        Assert.That(
            running.Exception?.InnerException,
            Is.TypeOf<DeadlineException>()
                .With.Message.EqualTo("the run was given up after 9 s, while waiting for n2"));

        Task<int> Work(CancellationToken end)
        {
            if (returns)
                end.Register(() => result.SetResult(1));
            return result.Task;
        }

        bool HasEnded()
        {
            _time.Advance(Deadline.CleanupLimit);
            return running.IsCompleted;
        }
    }

    [Test]
    public async Task Work_in_time_keeps_its_result_and_its_cancellation()
    {
        var endless = Deadline with { Limit = TimeSpan.MaxValue };

        Assert.That(await endless.RunAsync(_ => Task.FromResult(7), CancellationToken.None), Is.EqualTo(7));
        await Assert.ThatAsync(
            () => Deadline.RunAsync(end => Task.Delay(Timeout.Infinite, end), new CancellationToken(canceled: true)),
            Throws.InstanceOf<OperationCanceledException>());
    }
}
