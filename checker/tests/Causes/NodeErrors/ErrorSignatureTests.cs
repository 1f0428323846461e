using Elastickv.Jepsen.Checker.Causes.NodeErrors;

namespace Elastickv.Jepsen.Checker.Tests.Causes.NodeErrors;

internal sealed class ErrorSignatureTests
{
    private const string Sentinel = "encryption: sidecar local_epoch for the active storage DEK is at or below the local "
        + "writer-registry's last_seen_local_epoch, which would replay the GCM nonce prefix; refusing to start (see §9.1)";

    [TestCase("2026/12/25 18:24:54 failed to serve: raft group 1 engine stopped: etcd: FSM-requested apply halt: {0}")]
    [TestCase("2027/01/02 03:04:05 failed to start raft group 7: raftengine/etcd: FSM-requested apply halt: {0}")]
    [TestCase("""2026/12/25 18:24:54 ERROR engine shutting down due to error node_id=n1 err="{0}\n(1) attached stack trace" """)]
    public void An_error_has_the_same_signature_however_it_is_wrapped(string wrapper)
    {
        const string Error = "kv/fsm: apply bootstrap: applier: cluster already bootstrapped — use rotate-dek: "
            + "encryption: FSM apply failed; halting apply (see design §6.3)";

        Assert.That(
            ErrorSignature.Of(wrapper.Replace("{0}", Error, StringComparison.Ordinal)),
            Is.EqualTo("apply bootstrap: cluster already bootstrapped"));
    }

    [TestCase(
        """guard: sidecar="/a: b/keys.json" group=1: scan (220, 430]: read entries [221, 431) from memory: index is unavailable""",
        "read entries from memory: index is unavailable")]
    [TestCase(
        """read sidecar "/x/n2/keys.json": open /x/n2/keys.json: no such file or directory""",
        "read sidecar: no such file or directory")]
    [TestCase("raft envelope decrypt: key_id=4: encryption: unknown key_id", "raft envelope decrypt: unknown key_id")]
    [TestCase("raft envelope decode: got 9 bytes, want >= 34", "raft envelope decode: got bytes want")]
    [TestCase("forward failed after 3 retries: rpc error: code = Unknown desc = invalid request", "invalid request")]
    [TestCase("ERR invalid request", "invalid request")]
    [TestCase("\e[31mboom\e[0m: EOF", "EOF")]
    [TestCase("failed to start", "failed to start")]
    [TestCase("17", "")]
    public void Values_paths_and_transport_are_left_out(string error, string signature) =>
        Assert.That(ErrorSignature.Of(error), Is.EqualTo(signature));

    [TestCase(
        "rollback: sidecar local_epoch=0 <= registry last=0 (id=0x8b) after raft replay; bump it",
        "sidecar local_epoch <= registry last after raft replay")]
    [TestCase("rollback: writer-registry has no row for node=0x8b; cannot prove it", "writer-registry has no row for node")]
    public void Checks_that_share_a_sentinel_error_stay_apart(string check, string signature) =>
        Assert.That(ErrorSignature.Of($"startup guard: {check}: {Sentinel}"), Is.EqualTo(signature));
}
