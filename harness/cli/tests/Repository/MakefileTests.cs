using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

[TestFixture]
internal sealed class MakefileTests
{
    [TestCase("false")]
    [TestCase("0")]
    [TestCase("no")]
    [TestCase("")]
    public async Task A_false_switch_is_not_passed(string value) =>
        Assert.That(await ArgumentsAsync("gate", $"ACCEPT_KNOWN={value}"), Is.EqualTo(["campaign", "gate"]));

    [TestCase("1")]
    [TestCase("true")]
    public async Task A_true_switch_is_passed(string value) =>
        Assert.That(await ArgumentsAsync("gate", $"ACCEPT_KNOWN={value}"), Is.EqualTo(["campaign", "gate", "--accept-known"]));

    [TestCase("/x/my runs")]
    [TestCase("postgres://ci:pa$sword@db/runs?a=1&b=2")]
    [TestCase("it's \"quoted\", `echo no` $(echo no); #")]
    public async Task A_value_arrives_unchanged(string value) =>
        Assert.That(await ArgumentsAsync("rollout", $"STORE={value}"), Is.EqualTo(["rollout", "--store", value]));

    [Test]
    public async Task A_leading_tilde_is_the_home_directory() => Assert.That(
        await ArgumentsAsync("rollout", "STORE=~/my runs", "HOME=/home/ci"),
        Is.EqualTo(["rollout", "--store", "/home/ci/my runs"]));

    [Test]
    public async Task Each_word_of_a_list_becomes_an_option() => Assert.That(
        await ArgumentsAsync("repro-stale-leader", "NODE_ARG=--a=1 --b", "NODE_ENV=X=1 Y=2"),
        Is.EqualTo(["scenario", "stale-leader", "--node-arg=--a=1", "--node-arg=--b", "--node-env=X=1", "--node-env=Y=2"]));

    [Test]
    public async Task A_known_bug_is_reproduced_by_its_id() => Assert.That(
        await ArgumentsAsync("repro-U-70", "NODE_BINARY=node"), Is.EqualTo(["repro", "U-70", "--node-binary", "node"]));

    [Test]
    public async Task Several_lists_of_known_issues_are_passed() => Assert.That(
        await ArgumentsAsync("rollout", "KNOWN_ISSUES=elastickv ~/$mine.json", "HOME=/home/ci"),
        Is.EqualTo(["rollout", "--known-issues", "elastickv", "--known-issues", "/home/ci/$mine.json"]));

    [Test]
    public Task Every_option_of_rollout_has_a_variable() =>
        PassesAsync("rollout", new RolloutOptions(FaultCatalogue.All).All.Select(option => option.Name));

    [Test]
    public Task Every_option_of_a_campaign_has_a_variable() =>
        PassesAsync("nightly", new CampaignOptions(FaultCatalogue.All).All.Select(option => option.Name));

    private static async Task PassesAsync(string target, IEnumerable<string> options)
    {
        var names = options.ToList();
        var arguments = await ArgumentsAsync(target, [.. names.Select(name => $"{name[2..].Replace('-', '_').ToUpperInvariant()}=1")]);

        Assert.That(arguments.Select(argument => argument.Split('=')[0]), Is.SupersetOf(names));
    }

    /// <summary>Runs a target without its build, with a program that prints its arguments in place of the suite.</summary>
    private static async Task<string[]> ArgumentsAsync(string target, params string[] variables)
    {
        var (code, output) = await Checkout.RunAsync(
            "make", ["--old-file=build", "--old-file=quick-build", target, @"JEPSEN=printf '%s\0'", .. variables]);

        Assert.That(code, Is.Zero, output);
        return output.Split('\0')[..^1];
    }
}
