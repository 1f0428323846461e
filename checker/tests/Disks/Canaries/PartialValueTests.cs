using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

/// <summary>Values that are not all there: cut off, or cut in two by something that a format puts in between.</summary>
internal sealed class PartialValueTests
{
    private static readonly int Rounds = Thoroughness.Of(300, quick: 64);
    private static readonly byte[] Control = "a-value-of-phase-0-g7Qx9Lw2Zk"u8.ToArray();

    private readonly Random _random = new(17);

    [TestCase(48, 1, 48)]
    [TestCase(48, 0, 47)]
    [TestCase(48, 0, 24)]
    [TestCase(48, 24, 48)]
    [TestCase(48, 13, 37)]
    [TestCase(32, 0, 16)]
    [TestCase(32, 16, 32)]
    [TestCase(700, 400, 700)]
    public void A_partial_value_is_found_at_any_offset_and_reported_as_partial(int length, int from, int to)
    {
        for (var round = 0; round < Rounds; round++)
        {
            var value = Bytes(length);

            // What stands beside the part is not what stands beside it in the value.
            var result = Scan(value, [.. Bytes(100 + round), (byte)~value[Math.Max(0, from - 1)], .. value[from..to], (byte)~value[Math.Min(to, length - 1)], .. Bytes(30)]);

            Assert.That(
                result.Findings.Select(finding => finding.Message).FirstOrDefault() ?? "",
                Does.Contain($"{to - from} of the {length} bytes").And.Contain("key k"), $"round {round}");
        }
    }

    [Test]
    public void A_part_of_a_text_is_found_between_sealed_rows()
    {
        for (var round = 0; round < Rounds; round++)
        {
            var value = Encoding.ASCII.GetBytes("CNRY" + System.Buffers.Text.Base64Url.EncodeToString(Bytes(32)));

            Assert.That(Scan(value, [.. Bytes(100 + round), .. value[..24], .. Bytes(11), .. value[24..], .. Bytes(30)]).Verdict, Is.EqualTo(Verdict.Invalid), $"round {round}");
        }
    }

    [Test]
    public void A_part_of_the_KEK_is_found()
    {
        var kek = Bytes(32);
        var run = TestRun.Of(
            [
                new Disk("n1").With("data/n1/fsm.db/first", Control)
                    .With("data/n1/core", [.. Bytes(50), .. kek[..16]]).Image,
            ],
            [new Canary(Phase.Phase0, "control", Control, Acked: true)],
            kek: kek);

        Assert.That(new CanaryScanChecker().Check(run, CancellationToken.None).Findings.Single().Message, Does.StartWith("16 of the 32 bytes of the KEK"));
    }

    [Test]
    public void A_complete_value_is_not_also_reported_as_partial()
    {
        var value = Bytes(48);

        Assert.That(Scan(value, [.. value[..30], .. Bytes(9), .. value]).Findings, Has.Exactly(1).Items);
    }

    [TestCase("{\"customer\":{\"name\":\"Bo Berg\",\"street\":\"Long Street 17\"},\"note\":\"paid\"}", "{\"customer\":{\"name\":\"Al Dent\",\"street\":\"Long Street 12\"},\"note\":\"due\"}")]
    [TestCase("the quick brown fox jumps over the lazy dog and sleeps", "msg=\"the quick brown fox jumps\"")]
    public void Text_that_a_value_shares_with_unrelated_text_is_not_a_partial_leak(string value, string text) =>
        Assert.That(Scan(Encoding.ASCII.GetBytes(value), Encoding.ASCII.GetBytes(text)).Verdict, Is.EqualTo(Verdict.Valid));

    [Test]
    public void Bytes_shared_with_an_allowed_earlier_value_are_not_a_partial_leak()
    {
        var common = Bytes(24);
        byte[] early = [.. common, .. Bytes(24)];
        byte[] late = [.. common, .. Bytes(24)];
        var disk = new Disk("n1").With("data/n1/fsm.db/first", early);

        var result = new CanaryScanChecker().Check(
            TestRun.Of(
                [disk.Image],
                [
                    new Canary(Phase.Phase0, "early", early, Acked: true),
                    new Canary(Phase.Phase2, "late", late, Acked: true),
                ]),
            CancellationToken.None);

        Assert.That(result.Findings, Is.Empty);
    }

    private static CheckResult Scan(byte[] value, byte[] content)
    {
        var disk = new Disk("n1").With("data/n1/fsm.db/first", Control).With("data/n1/tmp-1", content);
        return new CanaryScanChecker().Check(
            TestRun.Of([disk.Image], [new Canary(Phase.Phase0, "control", Control, Acked: true), new Canary(Phase.Phase2, "k", value, Acked: true)]), CancellationToken.None);
    }

    private byte[] Bytes(int count)
    {
        var bytes = new byte[count];
        _random.NextBytes(bytes);
        return bytes;
    }
}
