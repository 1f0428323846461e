using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Tests.Records.KnownIssues;

internal sealed class ConfirmationsTests
{
    private static readonly KnownIssue Bug = new("X", "link") { Scenario = "own" };

    [TestCase(Standing.Shown, "cleartext", null, ExpectedResult = true)]
    [TestCase(Standing.NotShown, "unavailable", null, ExpectedResult = false)]
    [TestCase(Standing.Untried, "unavailable", "other", ExpectedResult = false)]
    [TestCase(Standing.Untried, "cleartext", "own", ExpectedResult = true)]
    [TestCase(Standing.NoReproduction, "unavailable", null, ExpectedResult = true)]
    [TestCase(Standing.NoReproduction, "cleartext", null, ExpectedResult = false)]
    [TestCase(null, "cleartext", null, ExpectedResult = true)]
    public bool An_excuse_is_earned(Standing? standing, string mechanism, string? scenario) =>
        Create(standing).ListUnearned(Excuse(mechanism), [Bug], scenario).IsEmpty;

    [Test]
    public void The_scenario_of_a_bug_with_a_request_file_does_not_confirm_it() => Assert.That(
        Create(Standing.NotShown)
            .ListUnearned(Excuse("cleartext"), [Bug with { Reproduction = new() { Run = "x.txt" } }], "own"),
        Has.Length.EqualTo(1));

    private static Confirmations Create(Standing? standing) =>
        standing is { } known ? new(Confirmations.None.Standings.Add(Bug.Id, known)) : Confirmations.None;

    private static RunVerdict Excuse(string mechanism) =>
        new([]) { Causes = [new(mechanism, "what", new(mechanism, "message"), 1) { Known = $"{Bug}" }] };
}
