using Elastickv.Jepsen.Cli.Launch.Rollouts;

namespace Elastickv.Jepsen.Cli.Tests.Rollouts;

public class NodeCommitTests
{
    private const string Commit = "0123456789abcdef0123456789abcdef01234567";

    [TestCase(0)]
    [TestCase((1 << 20) - 20)]
    [TestCase((1 << 20) + 5)]
    public void A_Go_program_says_what_it_was_built_from(int before) => Assert.That(Of(new string(' ', before) + $"build\tvcs.revision={Commit}\n"), Is.EqualTo(Commit));

    [TestCase("vcs.revision=")]
    [TestCase("nothing of the kind")]
    public void Of_others_nobody_knows(string content) => Assert.That(Of(content + new string(' ', 100)), Is.Null);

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
