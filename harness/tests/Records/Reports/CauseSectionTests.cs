using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports;

internal sealed class CauseSectionTests
{
    private static readonly Cause Crash = new(
        "node-died",
        "a crash",
        new Finding("died", $"\e{new string('x', 600)} reason") { Frames = ["kv.scan"] },
        1)
    {
        Signature = "node-down: panic",
        InFlight = ["read k"],
    };

    [Test]
    public void A_cause_shows_its_whole_reason_frames_requests_and_signature() => Assert.That(
        string.Join('\n', CauseSection.Lines([Crash])),
        Does.Contain($"\\u001b{new string('x', 600)} reason").And.Contain("kv.scan").And.Contain("read k").And.Contain("node-down: panic"));

    [Test]
    public void Known_causes_never_push_a_new_one_out() =>
        Assert.That(
            CauseSection.Lines([.. Enumerable.Repeat(Crash with { What = "old", Known = "U-01" }, 20), Crash]).First(),
            Does.StartWith("1. a crash"));
}
