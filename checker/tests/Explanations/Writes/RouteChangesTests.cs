using Elastickv.Jepsen.Checker.Explanations.Replay;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

internal sealed class RouteChangesTests
{
    /// <summary>n1 leads. Entries 2 and 3 name the first catalog, 4 to 7 the second, and 8 and 9 the third.</summary>
    [TestCase("n2", "45", ExpectedResult = "45")]
    [TestCase("n2", "48", ExpectedResult = "48")]
    [TestCase("n2", "46", ExpectedResult = "4", Description = "it had applied an entry of that version")]
    [TestCase("n2", "2", ExpectedResult = "", Description = "before any split")]
    [TestCase("n2", "89", ExpectedResult = "", Description = "it never recovered")]
    [TestCase("n1", "45", ExpectedResult = "", Description = "the leader")]
    public string A_follower_may_lack_only_the_first_entries_of_a_new_catalog(string node, string lacking)
    {
        var run = new LoggedRun();
        foreach (var version in new ulong[] { 1, 1, 2, 2, 2, 2, 3, 3 })
            run.Entry(1, 2, $"r{run.Log.Count}=v").Log[^1].RouteVersion = version;
        var group = new GroupReplay(run.Log, new GroupStore("n1", 9, 0, [])) { Leaders = run.Groups[0].Leaders };
        var missing = run.Log.Where(request => lacking.Contains($"{request.Index}", StringComparison.Ordinal));

        var refused = RouteChanges.FindRefused(new LogReplay([group], []), node, [.. missing]);

        return string.Concat(refused.Select(request => request.Index));
    }
}
