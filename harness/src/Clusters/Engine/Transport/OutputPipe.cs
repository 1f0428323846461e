using System.IO.Pipelines;
using System.Text;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>Demultiplexes a command's stdout and stderr, exposing stdout as a stream.</summary>
internal static class OutputPipe
{
    /// <param name="read">Reads standard output; need not read it to its end.</param>
    /// <param name="onError">Called with each piece of standard error.</param>
    public static async Task RunAsync(IAsyncEnumerable<LogFrame> frames, Func<Stream, Task> read, Action<string> onError)
    {
        var pipe = new Pipe();
        var reading = ReadAsync(pipe.Reader, read);
        Exception? broken = null;
        try
        {
            await foreach (var frame in frames)
            {
                if (frame.IsError)
                    onError(Encoding.UTF8.GetString(frame.Bytes.Span));
                else
                    await pipe.Writer.WriteAsync(frame.Bytes, CancellationToken.None);
            }
        }
        catch (Exception e)
        {
            broken = e;
            throw;
        }
        finally
        {
            // Pass a broken connection on as an error, so that the reader does not mistake it for the end.
            await pipe.Writer.CompleteAsync(broken);
            await reading.ConfigureAwait(broken is null ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>
    /// Runs the consumer, then completes the pipe reader so that the writer never blocks on unread data.
    /// </summary>
    private static async Task ReadAsync(PipeReader reader, Func<Stream, Task> read)
    {
        try
        {
            await Task.Run(() => read(reader.AsStream(leaveOpen: true)));
        }
        finally
        {
            await reader.CompleteAsync();
        }
    }
}
