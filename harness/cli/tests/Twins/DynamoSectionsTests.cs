using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[Category("Slow")]
internal sealed class DynamoSectionsTests
{
    /// <summary>The reference node is as strict as DynamoDB, and two equal errors compare nothing.</summary>
    [Test]
    [Category("Nightly")]
    public async Task The_reference_node_executes_requests_of_every_section()
    {
        using var folder = new TestFolder();

        var compared = await CommandLineRun.OfAsync(
            "twins", "--protocol", "dynamodb", "--duration", "1s", "--no-encryption",
            "--node-binary", BuiltPrograms.Node, "--against", BuiltPrograms.Node, "--output", folder.Path);

        Assert.That(compared.Code, Is.Zero, compared.Error);
        Assert.That(
            await File.ReadAllTextAsync(Path.Combine(folder.Path, "twins.txt")),
            Does.Contain("section more/malformed-updates").And.Not.Contain("Not compared: dynamodb section")
                .And.Not.Contain("more/crossed-reads"));
    }
}
