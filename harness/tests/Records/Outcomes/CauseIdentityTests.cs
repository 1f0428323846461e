using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Tests.Records.Outcomes;

public sealed class CauseIdentityTests
{
    private const string Signature = "not-linearizable: redis-model", Trim = "LTRIM on a list: the reply is wrong";

    [Test]
    public void A_cause_is_identified_by_its_known_issue_or_else_by_its_wrong_step()
    {
        Cause[] causes =
        [
            Create(Trim) with { Known = "U-08 https://example.org/8" },
            Create(null) with { Known = "U-08 ", NotAccepted = ["lost-write"] },
            Create(Trim) with { Unfixed = [new("U-70", "U-70 is back", [])] },
            Create(Trim),
            Create(null) with { What = Trim },
            Create(null),
        ];

        Assert.That(
            causes.Select(cause => CauseIdentity.Of(cause).Key),
            Is.EqualTo(["U-08", "U-08", "U-70", $"{Signature}: {Trim}", $"{Signature}: {Trim}", Signature]));
    }

    [TestCase(Trim, ExpectedResult = true)]
    [TestCase("DEL on a set: the reply is wrong", ExpectedResult = false)]
    [TestCase(null, ExpectedResult = false)]
    public bool A_new_cause_is_reproduced_only_by_the_same_wrong_step(string? step) =>
        CauseIdentity.Of(Create(Trim)).IsReproducedBy(CauseIdentity.Of(Create(step)));

    [TestCase("U-08 another-link", "stale-read", ExpectedResult = true)]
    [TestCase("U-70 link", Signature, ExpectedResult = false)]
    public bool A_known_cause_is_reproduced_only_by_the_same_issue(string known, string signature) =>
        CauseIdentity.Of(Create(null) with { Known = "U-08 link" })
            .IsReproducedBy(CauseIdentity.Of(Create(null) with { Known = known, Signature = signature }));

    private static Cause Create(string? step) => new(
        "not-linearizable",
        step ?? "the history is not linearizable: DEL returns the wrong reply",
        new Finding("not-linearizable", "a message") { Diagnosis = step },
        1)
    {
        Signature = Signature,
    };
}
