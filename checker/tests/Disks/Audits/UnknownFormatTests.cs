using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>A format version that the suite does not know is named, and causes no violation in any checker.</summary>
internal sealed class UnknownFormatTests
{
    private static readonly Dictionary<string, Action<ForgedNode>> Plants = new()
    {
        ["storage envelope version 3"] = node => node.Row(ForgedCluster.KeyAt(225)).Value[9] = 3,
        ["raft envelope version 2"] = node => node.Entry(301).Data[9] = 2,
        ["proposal framing version 4"] = node => node.Entry(300).Data[0] = 4,
        ["the opcode 08"] = node => node.Entry(55).Data[9] = 8,
        ["encryption entry version 2"] = node => node.Entry(ForgedCluster.StorageCutover).Data[10] = 2,
        ["transaction metadata version 9"] = node =>
            node.Entry(55).Data[node.Entry(55).Data.AsSpan().IndexOf("!txn|meta|"u8) + 12] = 9,
        ["version 3 is not"] = node => node.SidecarEdits = node.Name == "n2" ? [("\"version\": 2", "\"version\": 3")] : [],
        ["unknown version byte 33"] = node =>
            node.Extra[$"data/{node.Name}/fsm-snap/0000000000000191.fsm"] = RawBytes.Utf8("EKVTHLC3 and more"),
        ["table format 8"] = node => node.Extra[$"data/{node.Name}/fsm.db/000005.sst"] = ForgedTable.Of([node.Row("k0055")], format: 8),
        ["Pebble format major version 99"] = node => node
            .WithFile($"data/{node.Name}/raft-engine", [])
            .WithFile($"data/{node.Name}/fsm.db/marker.format-version.000009.099", []),
    };

    private static IEnumerable<string> Names => Plants.Keys;

    [TestCaseSource(nameof(Names))]
    public void An_unknown_format_is_named_as_inconclusive_or_not_tested(string name)
    {
        var cluster = new ForgedCluster();
        cluster.FillLog();
        foreach (var node in cluster.Nodes)
        {
            node.Log.ForEach(entry => entry.Data = [.. entry.Data]);
            Plants[name](node);
        }

        var results = DiskAudit.Run(cluster.Run(), CancellationToken.None);
        var found = results.SelectMany(result => result.Findings).ToList();

        Assert.That(found.Where(one => !one.IsDoubt).Said(), Is.Empty);
        Assert.That(
            found.Said().Concat(results.SelectMany(result => result.NotTested, (_, item) => item.Why)),
            Has.Some.Contains(name));
    }
}
