using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Tests.Verdicts;

[TestFixture]
internal sealed class DirectionsTests
{
    [TestCase(Ending.Lacks, Ending.Refuses, "", ExpectedResult = Direction.New)]
    [TestCase(Ending.Accepts, Ending.Lacks, "", ExpectedResult = Direction.Stricter)]
    [TestCase(Ending.Accepts, Ending.Exits, "bad", ExpectedResult = Direction.Halts)]
    [TestCase(Ending.Accepts, Ending.Exits, "start bad", ExpectedResult = Direction.Stricter)]
    [TestCase(Ending.Accepts, Ending.Exits, "start bad harm", ExpectedResult = Direction.Safer)]
    [TestCase(Ending.Exits, Ending.Crashes, "start bad harm", ExpectedResult = Direction.Halts)]
    [TestCase(Ending.Exits, Ending.Refuses, "bad", ExpectedResult = Direction.Safer)]
    [TestCase(Ending.Exits, Ending.Refuses, "bad stores", ExpectedResult = Direction.Changed)]
    [TestCase(Ending.Exits, Ending.Accepts, "bad", ExpectedResult = Direction.Looser)]
    [TestCase(Ending.Exits, Ending.Accepts, "bad fixed", ExpectedResult = Direction.Looser)]
    [TestCase(Ending.Exits, Ending.Accepts, "start bad fixed", ExpectedResult = Direction.Safer)]
    [TestCase(Ending.Exits, Ending.Exits, "start bad", ExpectedResult = Direction.Reworded)]
    [TestCase(Ending.Stalls, Ending.Accepts, "", ExpectedResult = Direction.Safer)]
    [TestCase(Ending.Stalls, Ending.Accepts, "bad", ExpectedResult = Direction.Changed)]
    [TestCase(Ending.Stalls, Ending.Accepts, "start bad", ExpectedResult = Direction.Looser)]
    [TestCase(Ending.Refuses, Ending.Exits, "bad", ExpectedResult = Direction.Looser)]
    [TestCase(Ending.Exits, Ending.Stalls, "start bad", ExpectedResult = Direction.Looser)]
    [TestCase(Ending.Accepts, Ending.Stalls, "start bad", ExpectedResult = Direction.Halts)]
    [TestCase(Ending.Exits, Ending.PeerExits, "bad", ExpectedResult = Direction.Halts)]
    [TestCase(Ending.PeerExits, Ending.Accepts, "bad", ExpectedResult = Direction.Safer)]
    [TestCase(Ending.Refuses, Ending.Accepts, "harm", ExpectedResult = Direction.Looser)]
    [TestCase(Ending.Accepts, Ending.Refuses, "harm stores", ExpectedResult = Direction.Changed)]
    public Direction The_first_matching_rule_decides(Ending old, Ending now, string facts)
    {
        var words = facts.Split(' ');
        return Directions.Decide(old, now, new()
        {
            IsStart = words.Contains("start"),
            HasBadInput = words.Contains("bad"),
            HarmsBase = words.Contains("harm"),
            StoresKeys = words.Contains("stores"),
            IsRefusedByBug = words.Contains("fixed"),
        });
    }

    [TestCase("NOTLEADER not leader", "not leader", "", ExpectedResult = "\"NOTLEADER\" -> \"\"")]
    [TestCase("no 'get' here", "'get' is unknown", "GET k", ExpectedResult = "\"no * here\" -> \"* is unknown\"")]
    [TestCase("key 7 is gone", "no key 7", "", ExpectedResult = "\"key * is gone\" -> \"no key *\"")]
    [TestCase("at most 5 keys", "at most 6 keys", "", ExpectedResult = "\"5\" -> \"6\"")]
    [TestCase("bad 400", "busy 503", "", ExpectedResult = "\"bad 400\" -> \"busy 503\"")]
    [TestCase("a: b", "a, b", "", ExpectedResult = "\"a:\" -> \"a,\"")]
    public string A_rewording_names_only_the_words_that_differ(string old, string now, string request) =>
        Rewording.Describe(old, now, request);
}
