using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>What a node written in Go logs of a value: characters that happen to be printable stand among the escapes, whatever their length.</summary>
internal sealed class QuotedTextTests
{
    private const int Values = 1_000;

    [Test]
    public void Values_are_found_in_the_log_of_a_node_in_999_of_1000_cases()
    {
        var random = new Random(20261217);
        var canaries = new List<Canary>();
        var log = new MemoryStream();
        for (var i = 0; i < Values; i++)
        {
            var value = new byte[48];
            random.NextBytes(value);
            canaries.Add(new Canary(Phase.Phase2, $"k{i}", value, Acked: true));
            log.Write([.. "time=2026-12-17T15:16:28.123Z level=INFO msg=\"apply failed\" value="u8, .. GoText.Quote(value), (byte)'\n']);
        }

        var result = new CanaryScanChecker().Check(TestRun.Of([new Disk("n1").With("n1.log", log.ToArray()).Image], canaries), CancellationToken.None);

        Assert.That(result.Looked[CanaryScanChecker.FoundName(Phase.Phase2, Checker.Formats.DataFolders.Place.NodeLog)], Is.GreaterThanOrEqualTo(Values * 999 / 1000));
    }
}
