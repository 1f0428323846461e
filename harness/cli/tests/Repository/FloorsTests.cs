using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>A house has floors: no folder uses one that stands on it. Between rooms the compiler keeps that; inside them, this test does.</summary>
[TestFixture]
internal sealed class FloorsTests
{
    private static readonly string[] Rooms = ["checker/src", "harness/src", "harness/cli/src", "workloads/src", "nemesis/src", "docker/node/src", "docker/testcontainers/src"];

    [Test]
    public void Folder_dependencies_have_no_cycle([ValueSource(nameof(Rooms))] string room, [Values(1, 2)] int level)
    {
        var files = Read(room);

        Assert.That(files, Is.Not.Empty);
        Assert.That(new FolderGraph(files, level).Circle(), Is.Empty, "a type that two floors need moves down; one that pulls its floor up moves to where it is used");
    }

    [TestCase("using Elastickv.Jepsen.Checker.Disks.Audits;")]
    [TestCase("using static Elastickv.Jepsen.Checker.Disks.Audits.DiskAudit;")]
    [TestCase("using Audit = Elastickv.Jepsen.Checker.Disks.Audits.DiskAudit;")]
    [TestCase("/// <see cref=\"Disks.Audits.DiskAudit\"/>")]
    public void A_planted_dependency_cycle_is_reported_with_both_files(string planted)
    {
        var files = Read("checker/src");
        var text = $"namespace Elastickv.Jepsen.Checker.Formats.Wal;\n{planted}\ninternal static class Planted;\n";

        var circle = new FolderGraph([.. files, SourceFile.Parse("Formats/Wal/Planted.cs", text)], level: 1).Circle();

        Assert.That(circle, Has.One.EqualTo("Formats/Wal/Planted.cs uses Elastickv.Jepsen.Checker.Disks.Audits"));
        Assert.That(circle, Has.One.StartsWith("Disks/").And.Contains("uses Elastickv.Jepsen.Checker.Formats"));
    }

    [Test]
    public void A_planted_cycle_within_one_layer_is_found_at_the_second_folder_level()
    {
        var planted = SourceFile.Parse("Disks/Keys/Planted.cs", "using Elastickv.Jepsen.Checker.Disks.Audits;\nnamespace Elastickv.Jepsen.Checker.Disks.Keys;\n");
        SourceFile[] files = [.. Read("checker/src"), planted];

        Assert.That(new FolderGraph(files, level: 1).Circle(), Is.Empty);
        Assert.That(new FolderGraph(files, level: 2).Circle(), Has.One.StartsWith("Disks/Keys/Planted.cs"));
    }

    /// <summary>What reads bytes could be published as a library of its own: nothing of the rest of the checker is known to it.</summary>
    [Test]
    public void Formats_depend_only_on_other_formats()
    {
        var files = Read("checker/src").Where(file => file.Folder(1) == "Formats").ToList();

        Assert.That(files, Is.Not.Empty);
        Assert.That(
            files.SelectMany(file => file.Usings.Where(used => used.StartsWith("Elastickv.", StringComparison.Ordinal))),
            Has.All.StartsWith("Elastickv.Jepsen.Checker.Formats."));
    }

    /// <summary>Their released namespaces are shared with general code, so the names of types are compared.</summary>
    [Test]
    public void Only_the_list_of_kinds_names_the_explanations_of_particular_bugs()
    {
        const string Folder = "checker/src/Explanations/Upstream/";
        var files = Rooms.Where(room => !room.StartsWith("docker/", StringComparison.Ordinal))
            .SelectMany(room => Read(room), (room, file) => file with { Path = $"{room}/{file.Path}" })
            .ToLookup(file => file.Path.StartsWith(Folder, StringComparison.Ordinal));

        var users =
            from file in files[false]
            from model in files[true]
            where file.Usings.Append(file.Namespace)
                .Any(name => name.StartsWith(model.Namespace, StringComparison.Ordinal))
            where model.Types.Overlaps(file.Words)
            select file.Path;

        Assert.That(
            users.Distinct(StringComparer.Ordinal), Is.EqualTo(["checker/src/Explanations/IssueExplanation.cs"]));
    }

    [Test]
    public void A_layer_of_the_executable_uses_only_those_below_it()
    {
        List<string> layers = ["Terminal", "Launch", "Jobs", "Tools", "Commands", ""];
        var files = Read("harness/cli/src");
        var upwards =
            from file in files
            from used in file.Usings
            where used.StartsWith("Elastickv.Jepsen.Cli.", StringComparison.Ordinal)
            where layers.IndexOf(used.Split('.')[3]) > layers.IndexOf(file.Folder(1))
            select $"{file.Path} uses {used}";

        Assert.That(files.Select(file => file.Folder(1)).Distinct(), Is.EquivalentTo(layers));
        Assert.That(upwards, Is.Empty);
    }

    /// <summary>A campaign makes a random plan by parsing the command that it prints, so the two agree.</summary>
    [Test]
    public void Only_commands_and_the_options_of_random_plans_see_the_parser() => Assert.That(
        from file in Read("harness/cli/src")
        where file.Folder(1) is not ("Commands" or "")
        where file.Usings.Any(used => used.StartsWith("System.CommandLine", StringComparison.Ordinal))
        select Path.GetFileNameWithoutExtension(file.Path),
        Is.EquivalentTo(["RandomPlanOptions", "SettingOptions", "GeneratorOption", "SecondsOption"]));

    private static List<SourceFile> Read(string room, [CallerFilePath] string thisFile = "")
    {
        var folder = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(thisFile)!, "../../../..", room));
        return [.. Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
            .Select(file => (Path: Path.GetRelativePath(folder, file).Replace('\\', '/'), File: file))
            .Where(file => !file.Path.StartsWith("obj/", StringComparison.Ordinal) && !file.Path.StartsWith("bin/", StringComparison.Ordinal))
            .Select(file => SourceFile.Parse(file.Path, File.ReadAllText(file.File)))];
    }
}
