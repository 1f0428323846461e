using System.Text;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>
/// A writer that discards output once the terminal is closed, so the command can still clean up and store its results.
/// </summary>
internal sealed class HangupTolerantWriter(TextWriter terminal) : TextWriter
{
    private bool _isGone;

    public override Encoding Encoding => terminal.Encoding;

    public override void Write(char value) => Try(() => terminal.Write(value));

    public override void Write(char[] buffer, int index, int count) => Try(() => terminal.Write(buffer, index, count));

    public override void Write(string? value) => Try(() => terminal.Write(value));

    public override void WriteLine(string? value) => Try(() => terminal.WriteLine(value));

    public override void Flush() => Try(terminal.Flush);

    private void Try(Action write)
    {
        try
        {
            if (!_isGone)
                write();
        }
        catch (IOException)
        {
            _isGone = true;
        }
    }
}
