using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Packages.Tests;

public sealed class PackageTests
{
    [TestCase(2, Verdict.Valid)]
    [TestCase(1, Verdict.Invalid)]
    public async Task The_checker_tells_a_current_read_from_a_stale_one(int read, Verdict expected)
    {
        var path = Path.Combine(TestContext.CurrentContext.WorkDirectory, "history.edn");
        await File.WriteAllTextAsync(path, $$"""
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 0, :type :invoke, :f :write, :value 2}
            {:process 0, :type :ok, :f :write, :value 2}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value {{read}}}
            """);

        Assert.That(await Examples.CheckHistoryAsync(path), Is.EqualTo(expected));
    }

    [Test]
    public async Task The_Testcontainers_module_starts_a_cluster_that_replicates_a_write() =>
        Assert.That(await Examples.WriteAndReadAsync("elastickv-jepsen/node"), Is.EqualTo("1"));
}
