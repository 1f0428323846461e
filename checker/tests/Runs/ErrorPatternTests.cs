using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Runs.Requests;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class ErrorPatternTests
{
    [TestCase("ERR no primary (term 7)", "ERR no primary (term 12)", "ERR no primary (term 7): disk is corrupt")]
    [TestCase("key a is busy;key b is busy", "key c is busy", "key c is lost")]
    [TestCase("busy;get: busy", "get: busy", "not busy")]
    [TestCase("[[:x:]] \\Q|*\n$", "[[:x:]] \\Q|*\n$", "x")]
    public void A_pattern_matches_the_same_error_and_no_other(string seen, string same, string other)
    {
        var regex = UserPatterns.Get(ErrorPattern.Create(seen.Split(';')));

        Assert.That((regex.IsMatch(same), regex.IsMatch(other)), Is.EqualTo((true, false)));
    }
}
