using Elastickv.Jepsen.Cli.Defects;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

public sealed class PromisePageTests
{
    [Test]
    public async Task The_table_in_the_manual_is_up_to_date()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", "promises.md"));

        Assert.That(page, Is.EqualTo(PromiseManual.Update(page)), "run make docs");
    }

    [Test]
    public async Task The_reference_node_has_the_defect_of_every_promise()
    {
        var node = Path.Combine(Checkout.Root, "artifacts", "bin", Path.GetFileName(NodeBinary.Default));

        var planted = await NodeDefects.AskAsync(node, CancellationToken.None);

        Assert.That(PromiseManual.Defects.Where(name => !planted.Any(defect => defect.IsNamed(name))), Is.Empty);
    }
}
