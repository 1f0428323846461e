using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Copies a container's log to a file, tracking the position so that copying resumes after a restart.
/// </summary>
internal sealed class LogCursor(EngineClient engine, string container, LogFile file)
{
    private const int MaxLine = 16 * 1024;

    private readonly List<byte> _line = [];
    private LogTime? _last;

    /// <summary>The last line logged since the container's latest start.</summary>
    public string? LastLine { get; private set; }

    /// <summary>The output since the latest start that would explain an exit.</summary>
    public ExitOutput Output { get; private set; } = new();

    /// <summary>Copies the log until the container exits.</summary>
    public async Task FollowAsync(CancellationToken cancellationToken)
    {
        (LastLine, Output) = (null, new ExitOutput());
        await foreach (var piece in engine.Containers.FollowLogAsync(container, _last, cancellationToken))
        {
            Add(piece.Bytes);
            _last = piece.Time;
        }

        if (_line.Count > 0)
            EndLine();
    }

    private void Add(byte[] bytes)
    {
        foreach (var one in bytes)
        {
            if (one == '\n')
                EndLine();
            else if (_line.Count < MaxLine)
                _line.Add(one);
        }
    }

    private void EndLine()
    {
        var line = _line.ToArray();
        _line.Clear();
        file.Append(line);
        LastLine = System.Text.Encoding.UTF8.GetString(line);
        Output.Add(LastLine);
    }
}
