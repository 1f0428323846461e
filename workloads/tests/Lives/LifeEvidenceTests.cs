using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class LifeEvidenceTests
{
    private const string Line = "2026/01/02 15:04:05 WARN no row for full_node_id=0x8b37b07b558d4c0 dek_id=3";

    [Test]
    public void A_key_is_hidden_in_each_of_its_spellings([Range(0, 4)] byte seed)
    {
        var (key, evidence) = (SHA256.HashData([seed]), new LifeEvidence());
        string[] spellings =
        [
            Convert.ToHexString(key), Convert.ToBase64String(key), string.Join(' ', key), Encoding.UTF8.GetString(key),
            string.Join(", ", key.Select(one => $"0x{one:x}")),
            string.Concat(key.Select(one => one is >= 32 and < 127 ? $"{(char)one}" : $@"\x{one:x2}")),
        ];

        evidence.AddLog("n1", spellings.Select(text => $"{Line} key={text}"));

        Assert.That(evidence.Lines, Has.Length.EqualTo(spellings.Length).And.All.EndsWith("(hidden)"));
        foreach (var shown in evidence.Lines.Select(line => line[..^"(hidden)".Length]))
            Assert.That(shown, Is.EqualTo($"log of n1: {Line} key="[..shown.Length]));
    }

    [Test]
    public void A_proof_in_the_suites_own_words_is_not_hidden()
    {
        const string Proof = @"n1 finished its rewrite, but a row of !hs|fld|\x00\x00\x00\x06fillerf0 is in cleartext";
        var evidence = new LifeEvidence();

        evidence.AddProof(Proof, "fsm.db");

        Assert.That(evidence.Lines, Is.EqualTo([$"{Proof}: fsm.db"]));
    }

    [Test]
    public void An_ordinary_error_is_shown_whole_and_once()
    {
        var evidence = new LifeEvidence();

        evidence.AddFailure("SET s.4", Line);
        evidence.AddFailure("SET s.4", Line);

        Assert.That(evidence.Lines, Is.EqualTo([$"SET s.4: {Line}"]));
    }
}
