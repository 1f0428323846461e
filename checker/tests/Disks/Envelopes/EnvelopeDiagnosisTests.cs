using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>A variant is part of a signature, which users' known issues name.</summary>
internal sealed class EnvelopeDiagnosisTests
{
    private const string Prefix = "010000000001", Header = "020700000000000000", Key = "61fffffffffffffffa";

    [TestCase(Prefix + "020000000000000000" + Key, 1U, ExpectedResult = "expiry changed")]
    [TestCase(Prefix + Key, 1U, ExpectedResult = "header not bound")]
    [TestCase(Prefix + Header, 1U, ExpectedResult = "row key not bound")]
    [TestCase(Prefix + Header + "61", 1U, ExpectedResult = "version not bound")]
    [TestCase(Header + Key, 1U, ExpectedResult = "prefix not bound")]
    [TestCase("", 1U, ExpectedResult = "nothing bound")]
    [TestCase("520100000001", 1U, ExpectedResult = "raft envelope in a row")]
    [TestCase(Prefix + Header + Key, 3U, ExpectedResult = "another key")]
    [TestCase("00", 1U, ExpectedResult = "changed")]
    public string? Each_wrong_AAD_of_a_row_has_its_own_variant(string bound, uint key) =>
        FindVariant(Sketch.Node("n1").WithStore(
            new ForgedRow(Convert.FromHexString(Key), [.. Convert.FromHexString(Header), .. Seal(key, 1, bound)])));

    [TestCase("0100000002", ExpectedResult = "purpose not bound")]
    [TestCase("010000000002", ExpectedResult = "prefix bound instead of purpose")]
    [TestCase("", ExpectedResult = "nothing bound")]
    [TestCase("00", ExpectedResult = "changed")]
    public string? Each_wrong_AAD_of_an_entry_has_its_own_variant(string bound) =>
        FindVariant(Sketch.Node("n1", new ForgedEntry(2, 201, Sealer.Proposal(1, Seal(2, 2, bound)))));

    private static byte[] Seal(uint key, uint named, string bound) =>
        Sealer.Envelope(Sketch.Key(key), named, new byte[12], [2], Convert.FromHexString(bound));

    private static string? FindVariant(ForgedNode node) =>
        new EnvelopeChecker().Check(Sketch.Run(node), CancellationToken.None).Findings.Single().Variant;
}
