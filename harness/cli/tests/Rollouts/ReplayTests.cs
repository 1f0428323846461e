using System.CommandLine;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Rollouts;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ReplayTests : IDisposable
{
    private readonly RunFolder _run = new(Directory.CreateTempSubdirectory("jepsen cli's $run ").FullName);

    private string Binary => Path.Combine(_run.Root, "my node");

    public void Dispose() => Directory.Delete(_run.Root, recursive: true);

    [Test]
    public async Task The_replay_command_tests_the_recorded_binary_with_the_recorded_settings()
    {
        var recorded = await RecordAsync("--client", "raw", "--node-arg=--x=1", "--node-env", "A=b=c", "--commit", "abc");

        var words = await Checkout.SplitAsync(ReplayCommand.Rollout(_run.Plan, _run.ReadSubject()));
        var replay = await ReadAsync(words[2..]);
        var subject = await Subjects.DescribeAsync(replay, CancellationToken.None);

        Assert.Multiple(() =>
        {
            Assert.That((subject.Node, subject.Client), Is.EqualTo((Binary, "raw")));
            Assert.That(subject.Digest, Is.EqualTo($"sha256:{Convert.ToHexStringLower(SHA256.HashData("one"u8))}"));
            Assert.That(subject.Arguments, Is.EqualTo(["--x=1"]));
            Assert.That(subject.Variables, Is.EqualTo(["A=***"]));
            Assert.That((replay.Recorded?.Commit, replay.Recorded?.Suite), Is.EqualTo(("abc", Subjects.SuiteVersion)));
            Assert.That(SubjectText.Change(recorded, subject), Is.Null);
        });
    }

    [Test]
    public async Task A_replay_inherits_the_lists_of_its_run_when_their_files_are_gone()
    {
        var list = Path.Combine(_run.Root, "mine.json");
        await File.WriteAllTextAsync(list, """
            [{"id": "a", "link": "", "signature": "a"}, {"id": "b", "link": "", "signature": "b"}]
            """);
        await RecordAsync("--known-issues", list, "--drop-known", "b", "--accept-known");
        File.Delete(list);
        File.Delete(Binary);

        var words = await Checkout.SplitAsync(ReplayCommand.Rollout(_run.Plan, _run.ReadSubject()));
        var known = (await ReadAsync(words[2..])).KnownIssues;

        Assert.That(words[4..], Is.EqualTo(["--node-binary", "./my node"]));
        Assert.That((known.Issues.Single().Id, known.Accepts), Is.EqualTo(("a", true)));
        Assert.That((await ReadAsync([.. words[2..], "--known-issues", "none"])).KnownIssues.Issues, Is.Empty);
    }

    [Test]
    public async Task A_replay_on_a_rebuilt_binary_is_announced()
    {
        await RecordAsync();
        await File.WriteAllTextAsync(Binary, "two");

        var replay = await ReadAsync("--plan", _run.Plan, "--node-binary", Binary);
        var change = SubjectText.Change(replay.Recorded!, await Subjects.DescribeAsync(replay, CancellationToken.None));

        Assert.That(change, Does.Contain(replay.Recorded!.Digest));
    }

    [Test]
    public async Task Shrink_tests_the_recorded_binary_unless_another_is_named()
    {
        await RecordAsync();
        await File.WriteAllTextAsync(_run.Verdict, """
            {"verdict": "invalid", "results": [{"checker": "c", "verdict": "invalid", "looked": {}, "findings": []}],
             "causes": [{"mechanism": "m", "what": "w", "findings": 1, "nodes": [], "keys": [], "first": {"kind": "k", "message": "m"}}]}
            """);
        var options = new ShrinkOptions(FaultCatalogue.All);
        var command = Command(options.All);
        command.Add(options.Argument);

        var same = await options.ReadAsync(command.Parse([_run.Root]), CancellationToken.None);
        var other = await options.ReadAsync(command.Parse([_run.Root, "--node-binary", "/bin/false"]), CancellationToken.None);

        Assert.That((same.Subject.Node.Node, other.Subject.Node.Node), Is.EqualTo((Binary, "/bin/false")));
    }

    [TestCase("plain")]
    [TestCase("")]
    [TestCase("a b 'c' \"d\" $e `f` \\g *")]
    [TestCase("line\nbreak \u001b[31m it's \\")]
    public async Task A_quoted_word_survives_the_shell_and_has_no_control_characters(string word)
    {
        var quoted = ShellWords.Quote(word);

        Assert.That(await Checkout.SplitAsync(quoted), Is.EqualTo([word]));
        Assert.That(quoted.Any(char.IsControl), Is.False);
    }

    private async Task<RunSubject> RecordAsync(params string[] options)
    {
        await File.WriteAllTextAsync(Binary, "one");
        var request = await ReadAsync(["--node-binary", Binary, .. options]);
        var subject = await Subjects.DescribeAsync(request, CancellationToken.None);
        PlanFile.Write(request.Plan, _run.Plan);
        new RunLists(_run).Write(request.KnownIssues);
        using var timeline = TimelineWriter.Create(_run.Timeline);
        timeline.Append(RunEvent.Of(0, RunEventKind.Note, RunNote.Node, [], subject with { CarriesLists = true }));
        return subject;
    }

    private static Task<RolloutRequest> ReadAsync(params string[] words)
    {
        var options = new RolloutOptions(FaultCatalogue.All);
        var parsed = Command(options.All).Parse(words);
        Assert.That(parsed.Errors, Is.Empty);
        return options.ReadAsync(parsed, CancellationToken.None);
    }

    private static Command Command(IEnumerable<Option> options)
    {
        var command = new Command("test");
        foreach (var option in options)
            command.Add(option);
        return command;
    }
}
