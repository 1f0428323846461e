using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>A package that does one job is known where that job is done, and nowhere else: so it can be replaced there.</summary>
internal sealed class PackageWingsTests
{
    private static readonly string[] Containers = ["harness/src/Clusters/Engine/", "harness/src/Clusters/Containers/", "docker/testcontainers/src/"];

    private static readonly string[] Archive = ["harness/src/Records/Archives/"];

    [TestCase("Docker.DotNet")]
    [TestCase("DotNet.Testcontainers")]
    public void Only_the_container_module_references_the_Docker_libraries(string package) => IsKnownOnlyTo(Containers, package);

    [Test]
    public void Only_containers_and_the_node_command_lines_reference_our_Testcontainers_module() => IsKnownOnlyTo(
        [.. Containers, "harness/src/Clusters/NodeCommandLine.cs", "harness/src/Clusters/ShellNodes.cs"],
        "Testcontainers.Elastickv");

    [Test]
    public void Only_the_archive_references_Npgsql() => IsKnownOnlyTo(Archive, "Npgsql");

    [Test]
    public void Only_the_archive_and_the_disk_faults_reference_SQLite() =>
        IsKnownOnlyTo([.. Archive, "harness/src/Clusters/SqliteFile.cs"], "Microsoft.Data.Sqlite");

    private static void IsKnownOnlyTo(string[] wings, string package)
    {
        var root = Root();
        var users = Directory.EnumerateFiles(root, "*.cs", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(root, file).Replace('\\', '/'))
            .Where(file => file.Contains("/src/", StringComparison.Ordinal) && !file.Contains("/obj/", StringComparison.Ordinal) && !file.StartsWith("artifacts/", StringComparison.Ordinal))
            .Where(file => File.ReadAllText(Path.Combine(root, file)).Contains($"using {package}", StringComparison.Ordinal))
            .ToList();

        Assert.That(users, Is.Not.Empty);
        Assert.That(users.Where(file => !wings.Any(wing => file.StartsWith(wing, StringComparison.Ordinal))), Is.Empty);
    }

    private static string Root([CallerFilePath] string thisFile = "") => Path.GetFullPath(Path.Combine(Path.GetDirectoryName(thisFile)!, "../../../.."));
}
