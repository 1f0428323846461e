using System.Text;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Sidecars;

/// <summary>Which file is the sidecar, and what is said without one.</summary>
internal sealed class SidecarFileTests
{
    [TestCase("backup/2026-01-01/encryption/keys.json")]
    [TestCase("zz/keys.json")]
    [TestCase("data/n2/web/keys.json")]
    public void A_file_with_the_sidecar_name_at_another_path_is_ignored(string path)
    {
        var cluster = new ForgedCluster();
        foreach (var node in cluster.Nodes)
            node.Extra[path] = Encoding.UTF8.GetBytes(cluster.SidecarText(0).Replace("\"raft_applied_index\": 301", "\"raft_applied_index\": 7"));

        Assert.That(Findings(cluster), Is.Empty);
    }

    [Test]
    public void The_sidecar_is_read_from_the_configured_path()
    {
        var cluster = new ForgedCluster();
        cluster["n2"].Extra["etc/secrets.json"] = Encoding.UTF8.GetBytes(cluster.SidecarText(1));
        cluster["n2"].SidecarEdits!.Add(("\"version\": 2", "\"version\": 1"));
        var run = cluster.Run();

        var named = run with { Disks = [.. run.Disks.Select(image => image.Node == "n2" ? image with { SidecarPath = "etc/secrets.json" } : image)] };

        Assert.That(DiskAudit.Run(named, CancellationToken.None).Max(result => result.Verdict), Is.EqualTo(Verdict.Valid));
    }

    [TestCase(false)]
    [TestCase(true)]
    public void Without_a_readable_sidecar_the_verdict_is_unknown(bool isThere)
    {
        var cluster = new ForgedCluster();
        foreach (var node in cluster.Nodes)
            node.SidecarEdits = isThere ? [("\"version\": 2", "\"version\": 3")] : null;
        var run = cluster.Run() with { PhasesReached = [] };

        var results = DiskAudit.Run(run, CancellationToken.None);

        Assert.Multiple(() =>
        {
            Assert.That(results.SelectMany(result => result.Findings).Where(finding => !finding.IsDoubt).Select(finding => finding.Message), Is.Empty);
            Assert.That(results.Max(result => result.Verdict), Is.EqualTo(Verdict.Unknown));
        });
    }

    private static IEnumerable<string> Findings(ForgedCluster cluster) =>
        DiskAudit.Run(cluster.Run(), CancellationToken.None).SelectMany(result => result.Findings).Select(finding => finding.Message);
}
