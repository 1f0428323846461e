using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>A package that does one job is known where that job is done, and nowhere else: so it can be replaced there.</summary>
public sealed class PackageWingsTests
{
    private static readonly string[] Containers = ["harness/src/Clusters/Engine/", "harness/src/Clusters/Containers/", "docker/testcontainers/src/"];

    private static readonly string[] Archive = ["harness/src/Records/Archives/"];

    [TestCase("Docker.DotNet")]
    [TestCase("DotNet.Testcontainers")]
    public void Docker_s_libraries_are_known_to_the_wing_of_containers_only(string package) => IsKnownOnlyTo(Containers, package);

    [Test]
    public void Our_module_is_used_for_containers_and_for_the_node_s_command_line_only() =>
        IsKnownOnlyTo([.. Containers, "harness/src/Clusters/NodeCommandLine.cs"], "Testcontainers.Elastickv");

    [Test]
    public void The_client_of_PostgreSQL_is_known_to_the_archive_only() => IsKnownOnlyTo(Archive, "Npgsql");

    [Test]
    public void SQLite_is_known_to_the_archive_and_to_the_damage_that_is_done_to_nodes_databases_only() => IsKnownOnlyTo([.. Archive, "nemesis/src/Disks/"], "Microsoft.Data.Sqlite");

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
