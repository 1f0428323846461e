using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Features;

[TestFixture]
internal sealed class FeatureSetTests
{
    private const string Help = "  -kekPrevFile string\n  -kekNewFile string\n  -maxWritesPerDek int\n";

    [TestCase("", "begin with one of rewrap,")]
    [TestCase("rewarp", "begin with one of rewrap,")]
    [TestCase("retire RetireKey", "write ROLE=NAME")]
    [TestCase("retire finished=done", "roles call, key, purpose")]
    [TestCase("retire call=", "write call=NAME")]
    [TestCase("retire call=a/b", "write call=NAME")]
    [TestCase("retire call=A:1", "write call=NAME")]
    [TestCase("retire send=force", "write send=FIELD:VALUE")]
    [TestCase("retire key=a key=b", "only once")]
    [TestCase("rewrap next-kek=a previous-kek=b", "only one of")]
    [TestCase("verify-backup backup verify --dir={folder}", "{backup}, {sidecar}, {kek}")]
    [TestCase("verify-backup --nodes={backup}", "the command of the admin tool")]
    public void A_wrong_declaration_gets_a_remedy(string text, string remedy) => Assert.That(
        () => FeatureSet.Parse([text]), Throws.TypeOf<FormatException>().With.Message.Contains(remedy));

    [Test]
    public void A_feature_is_declared_once() => Assert.That(
        () => FeatureSet.Parse(["retire", "retire key=id"]),
        Throws.TypeOf<FormatException>().With.Message.Contains("twice"));

    [TestCase("rewrap next-kek=--kekNewFile", KekFiles.Both, "--kekFile old --kekNewFile new")]
    [TestCase("rewrap previous-kek=kekPrevFile", KekFiles.Both, "--kekFile new --kekPrevFile old")]
    [TestCase("rewrap previous-kek=kekPrevFile", KekFiles.First, "--kekFile old")]
    [TestCase("rewrap previous-kek=kekPrevFile", KekFiles.Next, "--kekFile new")]
    public void A_node_gets_its_KEKs_under_the_declared_flags(string text, KekFiles keks, string expected)
    {
        var (line, change) = (Declare(text), new StartChange { Keks = keks });
        var node = change.Apply(NodeCommandLineTests.Settings with { KekFile = "old", NextKekFile = "new" });

        var words = line.Start(node, change).Where(word => word is "old" or "new" || word.Contains("-kek"));

        Assert.That((line.Abilities.ReplacesKek, string.Join(' ', words)), Is.EqualTo((true, expected)));
    }

    [Test]
    public void The_write_budget_goes_by_its_usual_name_in_the_suite()
    {
        var line = Declare("write-budget flag=maxWritesPerDek");

        Assert.That(line.ListedFlags, Does.Contain(Flags.WriteBudget).And.Not.Contain("maxWritesPerDek"));
        Assert.That(
            line.Start(NodeCommandLineTests.Settings, new() { Arguments = [$"--{Flags.WriteBudget}=9"] }),
            Does.Contain("--maxWritesPerDek=9"));
    }

    [Test]
    public void A_base_without_the_declared_flag_lacks_the_feature() => Assert.That(
        new NodeCommandLine("  -kekNextFile string\n", resyncs: false, FeatureSet.Parse(["rewrap next-kek=kekNewFile"]))
            .Abilities.ReplacesKek,
        Is.False);

    [TestCase("EncryptionAdmin.RetireDEK", "Keys.Drop", """{"key_id":7}""")]
    [TestCase("EncryptionAdmin.RotateDEK", "EncryptionAdmin.RotateDEK", """{"dek_id":7}""")]
    public void The_row_of_a_table_gets_the_declared_names(string method, string own, string json) => Assert.That(
        FeatureSet.Parse(["retire call=Keys.Drop key=key_id"]).ToOwnCall(method, """{"dek_id":7}"""),
        Is.EqualTo((own, json)));

    private static NodeCommandLine Declare(string text) => new(Help, resyncs: false, FeatureSet.Parse([text]));
}
