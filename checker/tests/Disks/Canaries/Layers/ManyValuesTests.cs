using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>Many arbitrary values in one log, all in the same encoding: what is special about one of them must not hide it.</summary>
internal sealed class ManyValuesTests
{
    private const int Values = 300;

    [TestCaseSource(typeof(Encodings), nameof(Encodings.All))]
    public void Each_of_many_encoded_values_in_a_log_is_found(KeyValuePair<string, Func<byte[], byte[]>> encoding)
    {
        var random = new Random(encoding.Key.Length);
        var canaries = new List<Canary>();
        var log = new MemoryStream();
        for (var i = 0; i < Values; i++)
        {
            var value = new byte[48];
            random.NextBytes(value);
            canaries.Add(new Canary(Phase.Phase2, $"k{i}", value, Acked: true));
            log.Write([.. "2026/12/17 15:16:28 wrote \""u8, .. encoding.Value(value), .. "\" to disk\n"u8]);
        }

        var result = new CanaryScanChecker().Check(TestRun.Of([new Disk("n1").With("n1.log", log.ToArray()).Image], canaries), CancellationToken.None);

        Assert.That(result.Looked[CanaryScanChecker.FoundName(Phase.Phase2, Place.NodeLog)], Is.EqualTo(Values));
    }
}
