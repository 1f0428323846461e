using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tests.Terminal;

internal sealed class LastingOutputTests
{
    [Test]
    public void Writing_to_a_closed_terminal_does_not_throw()
    {
        using var terminal = new Terminal();
        using var output = new HangupTolerantWriter(terminal);
        output.WriteLine("seen");
        terminal.IsClosed = true;

        Assert.That(() => output.WriteLine("nobody is there"), Throws.Nothing);
        Assert.That(async () => await output.WriteLineAsync("nobody is there"), Throws.Nothing);
        Assert.That(terminal.ToString().Trim(), Is.EqualTo("seen"));
    }

    private sealed class Terminal : StringWriter
    {
        public bool IsClosed { get; set; }

        public override void WriteLine(string? value)
        {
            if (IsClosed)
                throw new IOException("Input/output error");
            base.WriteLine(value);
        }
    }
}
