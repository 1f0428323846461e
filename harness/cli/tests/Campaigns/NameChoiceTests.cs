using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
internal sealed class NameChoiceTests
{
    [TestCase("all", "a b c")]
    [TestCase("all -b", "a c")]
    [TestCase("-b", "a c")]
    [TestCase("c a", "c a")]
    public void A_leading_dash_excludes_a_name(string asked, string chosen) =>
        Assert.That(NameChoice.Read("letter", [.. asked.Split(' ')], ["a", "b", "c"]), Is.EqualTo(chosen.Split(' ')));

    [TestCase("d")]
    [TestCase("-d")]
    public void An_unknown_name_is_bad_input(string asked) =>
        Assert.That(() => NameChoice.Read("letter", [asked], ["a", "b"]), Throws.TypeOf<BadInputException>().With.Message.Contains("the letter d is unknown"));
}
