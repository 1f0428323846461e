namespace Elastickv.Jepsen.Cli.Tests.Repository;

internal sealed class WidthScriptTests
{
    [TestCase("line 120 >new.cs", "")]
    [TestCase("git mv old.cs moved.cs; sed -i 's/^/  internal /' moved.cs", "")]
    [TestCase("line 121 >new.cs", "new.cs:1:")]
    [TestCase("line 121 >>old.cs; git commit -qam more", "old.cs:2:")]
    public async Task Only_a_long_line_that_the_last_release_lacks_is_refused(string steps, string place)
    {
        var (code, output) = await Checkout.RunAsync("bash", "-euc", $$"""
            script=$PWD/.ci/width folder=$(mktemp -d)
            trap 'rm -rf "$folder"' EXIT
            export GIT_CONFIG_GLOBAL=/dev/null GIT_{AUTHOR,COMMITTER}_{NAME,EMAIL}=test
            line() { printf "%0$1d\n" 0; }
            cd "$folder"; git init -q -b main; line 130 >old.cs; git add .; git commit -qm release
            mkdir -p harness/packaging; echo "1.0.0 $(git rev-parse HEAD)" >harness/packaging/releases
            {{steps}}
            "$script" .
            """);

        Assert.That((code, output.Split(' ')[0]), Is.EqualTo((place == "" ? 0 : 1, place)), output);
    }
}
