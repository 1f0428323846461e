using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;

namespace Elastickv.Jepsen.Checker.Tests.Verdicts;

[TestFixture]
internal sealed class RuleAndTableTests
{
    private static readonly EvidenceThreshold[] Scripted =
        [EvidenceThreshold.Step, EvidenceThreshold.Call, EvidenceThreshold.Loss, EvidenceThreshold.Request];

    [TestCase(7, 7, 0, ExpectedResult = Ruling.Worse)]
    [TestCase(7, 20, 0, ExpectedResult = Ruling.Worse)]
    [TestCase(5, 5, 0, ExpectedResult = Ruling.Undecided)]
    [TestCase(3, 40, 0, ExpectedResult = Ruling.Undecided)]
    [TestCase(1, 3, 0, ExpectedResult = Ruling.Undecided)]
    [TestCase(1, 7, 0, ExpectedResult = Ruling.Once)]
    [TestCase(1, 1, 1, ExpectedResult = Ruling.Alike)]
    [TestCase(7, 7, 1, ExpectedResult = Ruling.Undecided)]
    [TestCase(14, 14, 1, ExpectedResult = Ruling.Worse)]
    [TestCase(0, 3, 3, ExpectedResult = Ruling.Absent)]
    [TestCase(0, 0, 0, ExpectedResult = Ruling.Undecided)]
    public Ruling The_counts_of_a_step_decide(int shown, int trials, int shownByBase) =>
        Rule.Decide(new(Severity.Grave, EvidenceThreshold.Step, new(shown, trials), new Tally(shownByBase, trials)));

    [TestCase(1, false, ExpectedResult = Ruling.Alike)]
    [TestCase(1, true, ExpectedResult = Ruling.Absent)]
    [TestCase(7, true, ExpectedResult = Ruling.Alike)]
    public Ruling Without_a_base_only_silence_must_recur(int shown, bool isRacy) =>
        Rule.Decide(new(Severity.Outage, EvidenceThreshold.Step, new(shown, 7), Base: null) { IsRacy = isRacy });

    [TestCase(1, 5, ExpectedResult = Ruling.Alike)]
    [TestCase(1, 6, ExpectedResult = Ruling.Once)]
    [TestCase(0, 1, ExpectedResult = Ruling.Once)]
    public Ruling Another_test_of_the_base_excuses_only_similar_damage(int shownElsewhere, int violations) =>
        Rule.Decide(new(Severity.Grave, EvidenceThreshold.Run, new(0, 7), new Tally(0, 7))
        {
            First = new(1, 1, violations),
            Elsewhere = new(shownElsewhere, 9, Findings: 2),
        });

    [TestCase(Severity.Grave, ExpectedResult = Verdict.Unknown)]
    [TestCase(Severity.Outage, ExpectedResult = Verdict.Valid)]
    public Verdict A_race_explains_no_grave_sighting(Severity severity) =>
        Decide(new(severity, EvidenceThreshold.Step, new(1, 7), new Tally(0, 7)) { IsRacy = true });

    [Test]
    public void Nothing_excuses_a_grave_finding_or_an_outage_of_the_candidate_alone(
        [Values(Severity.Grave, Severity.Outage)] Severity severity,
        [Values(Ruling.Worse, Ruling.Undecided, Ruling.Once)] Ruling ruling,
        [Values] ComparedWith comparedWith) =>
        Assert.That(ExitTable.Decide(ruling, severity, comparedWith, isExcused: true), Is.Not.EqualTo(Verdict.Valid));

    [Test]
    public void Another_hit_never_lets_a_finding_pass_that_had_failed()
    {
        var random = new Random(1);
        for (var round = 0; round < 5000; round++)
        {
            var trials = 1 + random.Next(40);
            var theirs = new Tally(random.Next(2) * random.Next(trials + 1), trials);
            var found = new TriedFinding(
                Severity.Grave, Scripted[random.Next(Scripted.Length)], new(random.Next(trials), trials), theirs);
            var more = found with { Candidate = new(found.Candidate.Shown + 1, trials) };

            Assert.That(Decide(more), Is.GreaterThanOrEqualTo(Decide(found)), $"{found}");
        }
    }

    [Test]
    public void Replays_end_and_seldom_blame_an_equal_build([Values(0.05, 0.3, 0.5, 0.9)] double rate)
    {
        var (random, blamed) = (new Random(2), 0);
        for (var round = 0; round < 2000; round++)
        {
            var found = new TriedFinding(Severity.Outage, EvidenceThreshold.Step, default, default(Tally));
            while (Rule.NeedsTrial(found))
            {
                var (ours, theirs) = (random.NextDouble() < rate, random.NextDouble() < rate);
                found = found with { Candidate = found.Candidate.Add(ours), Base = found.Base!.Value.Add(theirs) };
            }

            blamed += Decide(found) == Verdict.Invalid ? 1 : 0;
        }

        Assert.That(blamed, Is.AtMost(10));
    }

    private static Verdict Decide(TriedFinding found) =>
        ExitTable.Decide(Rule.Decide(found), found.Severity, ComparedWith.Base);
}
