using Elastickv.Jepsen.Cli.Launch.Rollouts;

namespace Elastickv.Jepsen.Cli.Tests.Rollouts;

internal sealed class NodeCommitTests
{
    private const string Commit = "0123456789abcdef0123456789abcdef01234567";

    [TestCase(0)]
    [TestCase((1 << 20) - 20)]
    [TestCase((1 << 20) + 5)]
    public void The_commit_is_read_from_the_build_info_of_a_Go_binary(int before) => Assert.That(Of(new string(' ', before) + $"build\tvcs.revision={Commit}\n"), Is.EqualTo(Commit));

    [TestCase("vcs.revision=")]
    [TestCase("nothing of the kind")]
    public void A_binary_without_build_info_has_no_commit(string content) => Assert.That(Of(content + new string(' ', 100)), Is.Null);

    private static string? Of(string content)
    {
        var file = Path.GetTempFileName();
        try
        {
            File.WriteAllText(file, content);
            return NodeCommit.OfBinary(file);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
