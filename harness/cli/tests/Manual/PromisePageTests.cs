using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

internal sealed class PromisePageTests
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
        var (_, help) = await Checkout.RunAsync(BuiltPrograms.Node, "--help");

        Assert.That(PromiseManual.Defects.Except(help.Split([' ', ',', '\n']), StringComparer.Ordinal), Is.Empty);
    }
}
