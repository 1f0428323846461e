using System.Net.NetworkInformation;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Reproductions.Shell;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

internal sealed class PlainScriptTests
{
    [Test]
    [Category("Slow")]
    public async Task The_script_of_a_report_shows_its_bug_without_the_suite()
    {
        if ((await Checkout.RunAsync("sh", "-c", "command -v redis-cli && command -v jq")).Code != 0)
            Assert.Ignore("There is no redis-cli or no jq on the PATH");
        using var folder = new TestFolder();
        var report = await CommandLineRun.OfAsync("explain", "U-05");
        await File.WriteAllTextAsync(folder.At("bug.sh"), report.Output.Split("```bash\n")[1].Split("```")[0]);
        var node = $"'{BuiltPrograms.Node}'";
        await AddProgramAsync("elastickv", $"ELASTICKV_PROFILE=upstream ELASTICKV_DEFECT=upstream exec {node} \"$@\"");

        // A busy machine must not end a command early.
        await AddProgramAsync("elastickv-admin", $"exec {node} admin \"$@\" --timeout=2m");
        await AddProgramAsync("timeout", "shift; exec \"$@\"");

        var (_, output) = await Checkout.RunAsync(
            "env", "-C", folder.At(""), $"TMPDIR={folder.At("")}", $"PORTS={FindFreePorts()}", "bash", "bug.sh");

        Assert.That(output, Does.Match("(?s)bootstrapped .*n1 is down:.*cluster already bootstrapped"));

        async Task AddProgramAsync(string name, string command)
        {
            await File.WriteAllTextAsync(folder.At(name), $"#!/bin/sh\n{command}\n");
            File.SetUnixFileMode(folder.At(name), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }
    }

    [Test]
    public async Task The_script_of_every_listed_bug_is_valid_bash()
    {
        using var folder = new TestFolder();
        var names = typeof(KnownIssue).Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith("reproductions/", StringComparison.Ordinal) && RequestFile.IsPath(name))
            .ToList();
        var scripts = names.Select(name =>
        {
            using var text = new StreamReader(typeof(KnownIssue).Assembly.GetManifestResourceStream(name)!);
            return ShellRows.Write(RequestFile.Parse(text.ReadToEnd(), name));
        });
        await File.WriteAllLinesAsync(folder.At("all.sh"), scripts.SelectMany(script => script.ToLines()));

        Assert.That(names, Has.Count.GreaterThan(100));
        Assert.That(await Checkout.RunAsync("bash", "-n", folder.At("all.sh")), Is.EqualTo((0, "")));
    }

    [TestCase("$(id) `id` 'a' \"b\" \\")]
    [TestCase("<<$(id)>>")]
    public async Task A_value_stays_text(string value) =>
        Assert.That(await Checkout.SplitAsync(ShellScript.Join([value])), Is.EqualTo([value]));

    [Test]
    public void A_step_without_a_command_is_put_into_words()
    {
        var file = RequestFile.Parse("protocol admin\nSTART voters\nSTEP hold append bootstrap => {}", "file");

        Assert.That(
            string.Join('\n', ScriptChapter.Format(ShellRows.Write(file))),
            Does.Contain("no plain command for 1 step").And.Match("\nby_hand '.*bootstrap the keys"));
    }

    /// <summary>The system gives no other test a port that is this low.</summary>
    private static int FindFreePorts() => Enumerable.Range(250, 50)
        .Except(IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Select(one => one.Port / 100))
        .First();
}
