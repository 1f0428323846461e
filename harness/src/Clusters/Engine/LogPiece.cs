using System.Text;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>A timestamped chunk of container output: a line with its line break, or part of a very long line.</summary>
/// <param name="Time">When the Engine received it.</param>
internal sealed record LogPiece(LogTime Time, byte[] Bytes)
{
    /// <summary>Parses a log frame, which consists of a timestamp, a space and the output.</summary>
    /// <exception cref="EngineException">The timestamp is missing.</exception>
    internal static LogPiece Parse(ReadOnlyMemory<byte> frame)
    {
        var space = frame.Span.IndexOf((byte)' ');
        if (space < 0 || !LogTime.TryParse(Encoding.ASCII.GetString(frame.Span[..space]), out var time))
            throw new EngineException("the Docker Engine sent a log line without a timestamp");
        return new LogPiece(time, frame[(space + 1)..].ToArray());
    }
}
