using Polly;
using Polly.Retry;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Polling and retry helpers built on Polly.</summary>
internal static class Repeat
{
    /// <summary>
    /// Polls until a result is acceptable or the limit has passed, and returns the last result. The limit never
    /// interrupts an attempt.
    /// </summary>
    /// <param name="willDo">Whether a result is acceptable.</param>
    /// <param name="pause">The delay between attempts.</param>
    /// <param name="limit">Measured from the first attempt; <see cref="Timeout.InfiniteTimeSpan"/> for none.</param>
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

    /// <summary>Polls until the condition is true. Returns false if the limit passes first.</summary>
    public static Task<bool> UntilAsync(Func<CancellationToken, Task<bool>> ask, TimeSpan pause, TimeSpan limit, TimeProvider time, CancellationToken cancellationToken) =>
        UntilAsync(ask, answer => answer, pause, limit, time, cancellationToken);

    /// <summary>
    /// Retries an action after transient failures. Rethrows any other failure, or that of the last attempt.
    /// </summary>
    /// <param name="passes">Whether a failure is transient.</param>
    /// <param name="tries">The maximum number of attempts, at least 2.</param>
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
