using Polly;
using Polly.Retry;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Every wait for something that only asking again can tell, and every retry, on Polly.</summary>
public static class Repeat
{
    /// <summary>Asks until an answer will do, or until the limit has passed, and returns the last answer. No question is cut short by the limit.</summary>
    /// <param name="ask">The question.</param>
    /// <param name="willDo">Whether an answer will do.</param>
    /// <param name="pause">Between an answer and the next question.</param>
    /// <param name="limit">Counts from the first question; <see cref="Timeout.InfiniteTimeSpan"/> for none.</param>
    /// <exception cref="OperationCanceledException">The caller gave up.</exception>
    public static async Task<T> UntilAsync<T>(
        Func<CancellationToken, Task<T>> ask, Func<T, bool> willDo, TimeSpan pause, TimeSpan limit, TimeProvider time, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();

        // Polly disposes of the results that it discards. An answer may be a live node, so it is wrapped.
        var options = new RetryStrategyOptions<ValueTuple<T>>
        {
            ShouldHandle = asked => ValueTask.FromResult(
                asked.Outcome.Exception is null
                    && !willDo(asked.Outcome.Result.Item1)
                    && (limit == Timeout.InfiniteTimeSpan || time.GetElapsedTime(start) < limit)),
            Delay = pause,
            MaxRetryAttempts = int.MaxValue,
        };
        var asking = new ResiliencePipelineBuilder<ValueTuple<T>> { TimeProvider = time }.AddRetry(options).Build();
        return (await asking.ExecuteAsync(async token => ValueTuple.Create(await ask(token)), cancellationToken)).Item1;
    }

    /// <summary>Asks until the answer is yes, or until the limit has passed; see above.</summary>
    public static Task<bool> UntilAsync(Func<CancellationToken, Task<bool>> ask, TimeSpan pause, TimeSpan limit, TimeProvider time, CancellationToken cancellationToken) =>
        UntilAsync(ask, answer => answer, pause, limit, time, cancellationToken);

    /// <summary>Tries until it works. Throws what the last try threw, and at once what does not pass.</summary>
    /// <param name="action">What is tried.</param>
    /// <param name="passes">Whether a failure may be gone by the next try.</param>
    /// <param name="tries">How often at most, from 2.</param>
    /// <param name="pause">After a failure.</param>
    public static async Task<T> TryAsync<T>(
        Func<CancellationToken, Task<T>> action, Func<Exception, bool> passes, int tries, TimeSpan pause, TimeProvider time, CancellationToken cancellationToken)
    {
        var options = new RetryStrategyOptions
        {
            ShouldHandle = tried => ValueTask.FromResult(tried.Outcome.Exception is { } failure && passes(failure)),
            Delay = pause,
            MaxRetryAttempts = tries - 1,
        };
        var trying = new ResiliencePipelineBuilder { TimeProvider = time }.AddRetry(options).Build();
        return await trying.ExecuteAsync(async token => await action(token), cancellationToken);
    }
}
