using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

/// <summary>Each case has the findings of one planted defect, written as <c>kind node key</c>.</summary>
internal sealed class ImplicationRulesTests
{
    [TestCase("write-lost", "lost-version n1 r14", "replica-differs n2 !redis|str|r14", "replica-differs n1 !redis|str|r2")]
    [TestCase("write-lost", "lost-version n1 r22", "stale-read n3 r1")]
    [TestCase("write-lost", "lost-version n1 b5", "wrong-balance n3 b")]
    [TestCase("double-envelope", "double-envelope n1 !redis|str|r13", "replica-differs n1 !redis|str|r13")]
    [TestCase("foreign-value", "foreign-value n1 !redis|str|r3", "garbage-read n2 r3", "log-not-applied n1 !redis|str|r3")]
    [TestCase("nonce-unregistered", "shared-ciphertext n1 -", "nonce-unregistered n1 r18")]
    [TestCase("nonce-reused", "nonce-reused n1 r3", "registry-missing n1 keys.3.local_epoch")]
    [TestCase("epoch-behind", "nonce-unregistered n1 r3", "registry-missing n1 keys.3", "epoch-behind n1 keys.1")]
    [TestCase("sidecar-illegal", "key-unknown n1 r20", "registry-lost n1 writers", "sidecar-illegal n1 keys")]
    [TestCase("key-purpose", "key-purpose n1 r1", "nonce-unregistered n1 r2")]
    [TestCase("key-unknown", "key-unknown n1 r20", "registry-stray n1 writers")]
    [TestCase("sidecar-behind", "sealed-too-early n1 r1", "canary-leak n1 r2", "sidecar-behind n1 active")]
    [TestCase(
        "sidecar-not-as-logged",
        "rotated-key-used n1 r20",
        "key-missing n1 r25",
        "sidecar-differs n2 active.storage",
        "sidecar-not-as-logged n1 active")]
    public void Findings_implied_by_another_finding_share_its_cause(string signature, params string[] findings)
    {
        var causes = Run(findings).Causes();

        Assert.That(causes.Select(cause => cause.Signature), Is.EqualTo([signature]));
        Assert.That(causes[0].Consequences, Is.Not.Empty);
    }

    [TestCase("lost-version n1 r14", "replica-differs n2 !redis|str|r1")]
    [TestCase("sidecar-not-as-logged n1 active", "rotated-key-used n2 r20")]
    [TestCase("lost-version n1 r14", "wrong-balance n3 b")]
    [TestCase("sidecar-behind n1 active", "canary-leak n3 r2")]
    [TestCase("nonce-unregistered n1 r18", "canary-leak n1 r18")]
    public void Findings_about_other_data_stay_apart(params string[] findings) =>
        Assert.That(Run(findings).Causes(), Has.Length.EqualTo(2));

    [Test]
    public void Only_a_crash_that_names_a_dropped_key_follows_from_it()
    {
        var run = Run(["key-unknown n1 r20"])
            .Exit(5, "n2", "decrypt value: key_id=1: encryption: unknown key_id")
            .Exit(6, "n3", "listen tcp: too many open files");

        Assert.That(run.Signatures(), Is.EquivalentTo(["key-unknown", "node-down: listen tcp: too many open files"]));
    }

    private static RunSketch Run(string[] findings)
    {
        var run = new RunSketch();
        foreach (var words in findings.Select(finding => finding.Split(' ')))
        {
            var isOfClients = words[0].EndsWith("-read", StringComparison.Ordinal);
            run.Found(
                isOfClients ? "linearizable" : words[0],
                new Finding(words[0], "")
                {
                    Node = words[1],
                    Key = words[2] == "-" ? null : words[2],
                    Capture = isOfClients ? null : "final",
                });
        }

        return run;
    }
}
