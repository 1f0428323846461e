using System.Threading.Channels;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// An async lock, implemented as a one-token channel so that it needs no disposal. Dispose the result of
/// <c>TakeAsync</c> to release it.
/// </summary>
internal sealed class AsyncLock
{
    private readonly Channel<AsyncLock> _token = Channel.CreateBounded<AsyncLock>(1);

    public AsyncLock() => _token.Writer.TryWrite(this);

    public bool IsTaken => _token.Reader.Count == 0;

    public async Task<Holder> TakeAsync(CancellationToken cancellationToken) => new(await _token.Reader.ReadAsync(cancellationToken));

    public readonly struct Holder(AsyncLock turn) : IDisposable
    {
        public void Dispose() => turn._token.Writer.TryWrite(turn);
    }
}
