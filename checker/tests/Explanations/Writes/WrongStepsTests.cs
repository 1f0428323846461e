using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Damage;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

internal sealed class WrongStepsTests
{
    private const string Buried = "SET on a set: old rows stay", Invented = "a value appears that no row held";
    private const string Member = "!st|mem|\0\0\0\u0003y.am", Header = "!st|meta|\0\0\0\u0003y.a";

    [TestCase("SMEMBERS y.a [m]", ExpectedResult = Buried)]
    [TestCase("SMEMBERS y.a [m n]", ExpectedResult = $"{Buried}; SMEMBERS on a damaged key: {Invented}")]
    [TestCase("GET y.a nil", ExpectedResult = $"{Buried}; GET on a damaged key: nothing is found")]
    public string A_damaged_key_may_show_only_what_its_rows_hold(string read) =>
        FindSteps(BurySet().Calls($"read y [[{read}]]"));

    [Test]
    public void A_key_is_checked_exactly_again_once_its_rows_are_legal() => Assert.That(
        FindSteps(BurySet().Entry(3, 4, Member, Header, "!redis|str|y.a=CNRYb")
            .Calls("command y [[SET y.a CNRYb OK]]").Calls("read y [[TYPE y.a hash]]")),
        Is.EqualTo($"{Buried}; TYPE on a string: the reply is wrong"));

    [Test]
    public void An_acknowledged_write_without_an_entry_is_the_only_wrong_step() => Assert.That(
        FindSteps(CreateSet().Calls("command y [[SADD y.a n 1]]")
            .Calls("read y [[SCARD y.a 1]]", "read y [[SMEMBERS y.a [m]]]")),
        Is.EqualTo("SADD on a set: nothing is stored"));

    [TestCase("SET on *: old rows stay", "[m]", ExpectedResult = Verdict.Valid)]
    [TestCase("SETEX on *: old rows stay", "[m]", ExpectedResult = Verdict.Invalid)]
    [TestCase("S*", "[m n]", ExpectedResult = Verdict.Invalid)]
    public Verdict An_entry_accepts_its_own_steps_and_never_an_invented_value(string name, string members) => BurySet()
        .Calls($"read y [[SMEMBERS y.a {members}]]")
        .Check("redis", new WrongStepsExplanation { Steps = [name] }).After;

    [TestCase(2UL, false, false, ExpectedResult = "Refused")]
    [TestCase(2UL, false, true, ExpectedResult = "Applied")]
    [TestCase(1UL, true, true, ExpectedResult = "Applied")]
    [TestCase(1UL, true, false, ExpectedResult = "Refused")]
    public string Replicas_overrule_the_replay_where_they_agree(ulong snapshot, bool isOnFirst, bool isOnSecond)
    {
        var log = new LoggedRun().Entry(1, 2, "k=a").Entry(snapshot, 3, "k=b").Log;
        return new GroupReplay(log, Store("n1", isOnFirst), Store("n2", isOnSecond)).Requests[1].Outcome.ToString();

        GroupStore Store(string node, bool holds) =>
            new(node, 9, 0, [.. log.Take(holds ? 2 : 1).Select(entry => (entry.Rows[0], entry.Commit))]);
    }

    /// <summary>The workload names a hash after its first field.</summary>
    [TestCase("h0 CNRYa", ExpectedResult = true)]
    [TestCase("h1 CNRYb", ExpectedResult = true)]
    [TestCase("h0 CNRYb", ExpectedResult = false)]
    [TestCase("h1 nil", ExpectedResult = false)]
    public bool A_field_is_compared_with_its_own_row(string read)
    {
        var evidence = new LoggedRun().Entry(1, 2, "!hs|fld|\0\0\0\u0002h0h0=CNRYa", "!hs|fld|\0\0\0\u0002h0h1=CNRYb")
            .Calls("txn - [[w h0 CNRYa] [w h1 CNRYb]]").Calls($"txn - [[r {read}]]")
            .CreateContext(new WrongStepsExplanation()).Evidence;
        var (index, key) = (CommitIndex.Of(evidence), read[..2]);

        return new KeyRows(index, LogProofs.Read(evidence), key, index.CommitsOf(key)!).Allows(evidence.Attempts[^1]);
    }

    private static LoggedRun CreateSet() => new LoggedRun()
        .Entry(1, 2, $"{Member}=", $"{Header}=\0\0\0\0\0\0\0\u0001")
        .Calls("command y [[SADD y.a m 1]]", "read y [[GET y.b nil]]");

    private static LoggedRun BurySet() =>
        CreateSet().Entry(2, 3, "!redis|str|y.a=CNRYa").Calls("command y [[SET y.a CNRYa OK]]");

    private static string FindSteps(LoggedRun run)
    {
        var checker = new ModelChecker("redis", "redis");
        var result = LoggedRun.CheckAgain(run.CreateContext(new WrongStepsExplanation(), checker), checker);
        return string.Join("; ", result.Findings.Select(finding => finding.Step));
    }
}
