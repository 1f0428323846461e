using Elastickv.Node.Configuration;

namespace Elastickv.Node.Tests.Configuration;

public sealed class ExtrasTests
{
    private static readonly string[] Defective = ["--raftId", "n1", "--defect", "stale-read,log-unsynced"];

    [Test]
    public void By_default_defects_can_be_planted() =>
        Assert.That(NodeOptionsReader.Read(Defective, _ => null).Defects, Is.EqualTo(["stale-read", "log-unsynced"]));

    [Test]
    public void With_extras_disabled_the_defect_flag_is_undefined()
    {
        Assert.That(() => NodeOptionsReader.Read(Defective, Off), Throws.TypeOf<UsageException>().With.Message.EqualTo("flag provided but not defined: -defect"));
        Assert.That(NodeOptionsReader.Read(["--raftId", "n1"], Off).Defects, Is.Empty);
    }

    [Test]
    public void KillAtStep_must_be_positive_and_requires_extras()
    {
        Assert.That(NodeOptionsReader.Read(["--raftId", "n1", "--killAtStep", "7"], _ => null).KillAtStep, Is.EqualTo(7));
        Assert.That(NodeOptionsReader.Read(["--raftId", "n1"], _ => null).KillAtStep, Is.Null);
        Assert.That(() => NodeOptionsReader.Read(["--raftId", "n1", "--killAtStep", "0"], _ => null), Throws.TypeOf<RefusalException>());
        Assert.That(() => NodeOptionsReader.Read(["--raftId", "n1", "--killAtStep", "7"], Off), Throws.TypeOf<UsageException>());
    }

    [Test]
    public void Usage_lists_the_defect_flag_only_when_extras_are_enabled()
    {
        Assert.That(Usage(extras: true), Does.Contain("-defect"));
        Assert.That(Usage(extras: false), Does.Not.Contain("-defect"));
    }

    private static string? Off(string variable) => variable == Extras.Variable ? "off" : null;

    private static string Usage(bool extras)
    {
        using var usage = new StringWriter();
        NodeOptionsReader.WriteUsage(usage, extras);
        return usage.ToString();
    }
}
