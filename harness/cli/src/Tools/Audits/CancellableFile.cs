namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>A file whose reads can be cancelled, so that unpacking a large archive ends at the timeout.</summary>
internal sealed class CancellableFile(string path, CancellationToken stop)
    : FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read)
{
    // A derived stream's other synchronous reads all come here.
    public override int Read(byte[] buffer, int offset, int count)
    {
        stop.ThrowIfCancellationRequested();
        return base.Read(buffer, offset, count);
    }
}
