namespace Elastickv.Jepsen.Cli.Tests.Repository;

[TestFixture]
internal sealed class VersionScriptTests
{
    private const string Build = @"dev\.\d{14}\.g[0-9a-f]{8}";

    [TestCase("git tag v1.2.3", @"1\.2\.3")]
    [TestCase("git tag -a -m rc v1.2.3-rc.1", @"1\.2\.3-rc\.1")]
    [TestCase("git tag v1.2.9; commit", $@"1\.2\.10-{Build}")]
    [TestCase("git tag v1.2.3-rc.1; commit", $@"1\.2\.3-rc\.1\.{Build}")]
    [TestCase("git tag v1.2.3; echo changed >file", $@"1\.2\.4-{Build}\.dirty")]
    [TestCase("git tag v1.2.3; commit; git clone -q --depth 1 \"file://$PWD\" clone; cd clone", $@"0\.0\.0-{Build}")]
    [TestCase("git tag v1.2.3; mkdir copy; cd copy", @"0\.0\.0-unknown")]
    [TestCase("export ELASTICKV_JEPSEN_VERSION=4.5.6", @"4\.5\.6")]
    [TestCase("list 1.4.0", $@"1\.4\.1-{Build}")]
    [TestCase("list 1.4.0; git tag v1.2.3; commit", $@"1\.4\.1-{Build}")]
    [TestCase("list 1.4.0; git tag v1.10.0; commit", $@"1\.10\.1-{Build}")]
    [TestCase("list 1.4.0; git tag v1.5.0", @"1\.5\.0")]
    [TestCase("mkdir copy; cd copy; list 1.4.0", @"1\.4\.1-unknown")]
    public async Task The_version_comes_from_the_last_tag_or_listed_release(string steps, string expected)
    {
        var (code, output) = await Checkout.RunAsync("bash", "-euc", $$"""
            script=$PWD/harness/packaging/version folder=$(mktemp -d)
            trap 'rm -rf "$folder"' EXIT
            unset ELASTICKV_JEPSEN_VERSION
            export GIT_CONFIG_GLOBAL=/dev/null GIT_{AUTHOR,COMMITTER}_NAME=test GIT_{AUTHOR,COMMITTER}_EMAIL=test@example.com
            commit() { git commit -q --allow-empty -m test; }
            list() { mkdir -p harness/packaging; echo "$1 abc" >harness/packaging/releases; }
            cd "$folder"; git init -q -b main; touch file; git add file; commit
            {{steps}}
            "$script" .
            """);

        Assert.That(code, Is.Zero, output);
        Assert.That(output.TrimEnd(), Does.Match($"^{expected}$"));
    }
}
