using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Processes;

internal sealed class ChildProcessTests
{
    private readonly ConcurrentQueue<string> _log = new();
    private TestFolder _folder = null!;
    private ProcessRegistry _registry = null!;

    [SetUp]
    public void Open()
    {
        _log.Clear();
        _folder = new TestFolder();
        _registry = ProcessRegistry.Open(_folder.At("registry"));
    }

    [TearDown]
    public void Close()
    {
        _registry.Dispose();
        _folder.Dispose();
    }

    [Test]
    public async Task Every_line_of_both_outputs_is_logged_before_the_exit_is_known()
    {
        var child = Shell("echo out; echo reason >&2; echo more; printf end; exit 3");
        Assert.That(await child.Exited, Is.EqualTo(3));
        Assert.That(_log, Is.EquivalentTo(["out", "reason", "more", "end"]));
    }

    [Test]
    public async Task The_last_line_is_the_reason_on_standard_error()
    {
        var child = Shell("echo first >&2; echo reason >&2; echo '' >&2; echo chatter");
        await child.Exited;
        Assert.That(child.LastLine, Is.EqualTo("reason"));
    }

    [Test]
    public async Task Without_stderr_the_last_line_comes_from_stdout()
    {
        var child = Shell("echo chatter");
        await child.Exited;
        Assert.That(child.LastLine, Is.EqualTo("chatter"));
    }

    [Test]
    public async Task Killing_gives_128_and_the_signal_and_may_be_repeated()
    {
        var child = Shell("exec sleep 1000");
        Assert.That(await child.KillAsync(), Is.EqualTo(137));
        Assert.That(await child.KillAsync(), Is.EqualTo(137));
    }

    [Test]
    [Category("Slow")]
    public async Task An_exit_is_known_although_a_grandchild_keeps_the_outputs_open()
    {
        var child = Shell("sleep 1000 & echo $!");
        Assert.That(await child.Exited, Is.Zero);
        Signals.Send(int.Parse(child.LastLine!), Signal.Kill);
    }

    [Test]
    public async Task A_child_is_recorded_in_the_registry_when_it_starts()
    {
        var child = Shell("exec sleep 1000");
        var noted = File.ReadAllLines(Directory.GetFiles(_folder.At("registry")).Single());
        Assert.That(noted[^1], Is.EqualTo($"{child.Pid} {ProcessIdentity.Of(child.Pid)!.StartTime}"));
        await child.KillAsync();
    }

    [Test]
    public async Task A_child_runs_in_its_own_session()
    {
        var child = Shell("echo $$; exec sleep 1000");
        await Eventually.IsTrue(() => !_log.IsEmpty, "its first line");
        var stat = File.ReadAllText($"/proc/{child.Pid}/stat");
        var session = int.Parse(stat[(stat.LastIndexOf(')') + 2)..].Split(' ')[3]);
        await child.KillAsync();
        Assert.That(session, Is.EqualTo(child.Pid), "it leads a session of its own");
    }

    [Test]
    public async Task A_child_outlives_the_thread_that_started_it()
    {
        ChildProcess child = null!;
        var thread = new Thread(() => child = Shell("until [ -e go ]; do sleep 0.02; done; exit 3"));
        thread.Start();
        thread.Join();
        await File.WriteAllTextAsync(_folder.At("go"), "");

        Assert.That(await child.Exited, Is.EqualTo(3));
    }

    [Test]
    public async Task A_child_reads_no_input()
    {
        var child = Shell("readlink /proc/self/fd/0");
        await child.Exited;
        Assert.That(child.LastLine, Is.EqualTo("/dev/null"));
    }

    private ChildProcess Shell(string script) =>
        ChildProcess.Start(
            new ProcessCommand("/bin/sh", ["-c", script], _folder.Path, ImmutableDictionary<string, string>.Empty),
            _registry,
            line => _log.Enqueue(Encoding.UTF8.GetString(line.Span)));
}
