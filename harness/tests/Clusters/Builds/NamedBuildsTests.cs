using System.Diagnostics;
using Elastickv.Jepsen.Harness.Clusters.Builds;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Builds;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class NamedBuildsTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private bool _isAborted;

    public void Dispose() => _folder.Dispose();

    [TestCase("echo 'echo new' >new; chmod +x new; mv new bin/node")]
    [TestCase("echo 'echo new' >bin/node")]
    [TestCase("cp -p bin/node was; sed s/old/new/ was >bin/node; touch -r was bin/node")]
    [TestCase("rm bin/node")]
    public void A_replaced_program_runs_as_it_was_and_finds_the_files_around_it(string replace)
    {
        var node = Write("bin/node", """cd "$(dirname "$0")"; echo old $(cat beside ../above)""");
        Shell("echo 1 >bin/beside; echo 2 >above");
        string restored;
        using (Open())
        {
            Assert.That(NamedBuilds.Locate(node), Is.EqualTo(node));
            var digest = NamedBuilds.Pin(node)!.Digest;

            Shell(replace);

            restored = NamedBuilds.Locate(node);
            Assert.That((Shell(restored), NamedBuilds.Pin(node)!.Digest), Is.EqualTo(("old 1 2\n", digest)));
        }

        Assert.That((File.Exists(restored), _isAborted), Is.EqualTo((false, false)));
        Assert.That(Shell("cat bin/beside above"), Is.EqualTo("1\n2\n"));
    }

    [Test]
    public void A_link_that_is_moved_still_leads_to_the_first_build()
    {
        Write("v1/node", """cat "$(dirname "$(readlink -f "$0")")/name" """);
        Write("v2/node", "echo second");
        Shell("echo first >v1/name; ln -s v1/node current");
        using var builds = Open();
        NamedBuilds.Pin(_folder.At("current"));

        Shell("ln -sf v2/node current");

        Assert.That(Shell(NamedBuilds.Locate(_folder.At("current"))), Is.EqualTo("first\n"));
    }

    [Test]
    public void A_large_program_survives_a_rebuild()
    {
        var node = WriteLarge();
        using var builds = Open();
        NamedBuilds.Pin(node);

        Shell("rm node; echo new >node");

        Assert.That(Shell(NamedBuilds.Locate(node)), Is.EqualTo("old\n"));
    }

    [Test]
    public void A_large_program_that_is_overwritten_in_place_aborts_the_command()
    {
        var node = WriteLarge();
        using var builds = Open();
        NamedBuilds.Pin(node);

        Shell("echo new >node");

        Assert.Throws<OperationCanceledException>(() => NamedBuilds.Locate(node));
        Assert.That(_isAborted);
        Assert.That(builds.Loss, Does.Contain("in place"));
    }

    [TestCase("exec 'FOLDER/my build/real' \"$@\"")]
    [TestCase("exec \"$(dirname \"$0\")/inner\" \"$@\"")]
    [TestCase("cd \"${0%/*}\" && A=1 exec ./inner \"$@\"")]
    public void The_program_behind_a_wrapper_is_part_of_the_build(string line)
    {
        Write("my build/real", "echo old");
        Write("inner", $"exec \"{_folder.Path}/my build/real\"");
        var wrapper = Write(
            "wrapper", $"echo >>FOLDER/log\n{line}".Replace("FOLDER", _folder.Path, StringComparison.Ordinal));
        Shell(wrapper);
        BuildFile before;
        using (var builds = Open())
        {
            before = NamedBuilds.Pin(wrapper)!;
            Shell($"{wrapper}; touch 'my build/real'");
            Assert.That(NamedBuilds.Locate(wrapper), Is.EqualTo(wrapper));

            Write("my build/real", "echo new");

            Assert.Throws<OperationCanceledException>(() => NamedBuilds.Locate(wrapper));
            Assert.That(builds.Loss, Does.Contain("my build/real"));
        }

        using var next = Open();
        Assert.That(NamedBuilds.Pin(wrapper)!.Digest, Is.EqualTo(before.Digest));
        Assert.That(NamedBuilds.Pin(wrapper)!.WholeDigest, Is.Not.EqualTo(before.WholeDigest));
    }

    [Test]
    public void A_wrapper_that_names_no_program_gets_a_warning()
    {
        using var builds = Open();

        NamedBuilds.Pin(Write("plain", $"exec {Write("real", "echo old")}"));
        NamedBuilds.Pin(Write("hiding", "root=$(pwd); exec \"$root/built/node\""));

        Assert.That(NamedBuilds.ListWarnings().Single(), Does.Contain("hiding names no program"));
    }

    [TestCase("cd /; exec bin/hidden \"$@\"", ExpectedResult = false)]
    [TestCase("cd /; bin/hidden \"$@\"", ExpectedResult = false)]
    [TestCase("FOLDER/real\nexec bin/hidden \"$@\"", ExpectedResult = false)]
    [TestCase("exec FOLDER/hiding \"$@\"", ExpectedResult = false)]
    [TestCase("exec 2>&1\nexec env A=1 \\\n  FOLDER/real \"$@\"", ExpectedResult = true)]
    [TestCase("node=FOLDER/real\nexec \"$node\" \"$@\"", ExpectedResult = true)]
    public bool Only_a_wrapper_that_names_its_program_keeps_its_identity(string text)
    {
        Write("real", "echo old");
        Write("hiding", "exec bin/hidden \"$@\"");
        var wrapper = Write("wrapper", text.Replace("FOLDER", _folder.Path, StringComparison.Ordinal));
        return Identify() == Identify();

        string Identify()
        {
            using var builds = Open();
            return NamedBuilds.Pin(wrapper)!.Identity;
        }
    }

    private NamedBuilds Open() => new(() => _isAborted = true);

    private string WriteLarge() => Write("node", $"echo old; exit\n{new string('#', BuildParts.MaxScriptBytes)}");

    private string Write(string name, string script)
    {
        var path = _folder.At(name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, $"#!/bin/sh\n{script}\n");
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        return path;
    }

    private string Shell(string command)
    {
        using var shell = Process.Start(new ProcessStartInfo("sh", ["-c", command])
        {
            WorkingDirectory = _folder.Path,
            RedirectStandardOutput = true,
            UseShellExecute = false,
        })!;
        var output = shell.StandardOutput.ReadToEnd();
        shell.WaitForExit();
        Assert.That(shell.ExitCode, Is.Zero, command);
        return output;
    }
}
