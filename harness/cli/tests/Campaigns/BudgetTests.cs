using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
internal sealed class BudgetTests
{
    [TestCase("90s", 90)]
    [TestCase("30m", 1800)]
    [TestCase("1h30m", 5400)]
    public void A_budget_parses_as_a_duration_with_units(string text, int seconds) => Assert.That(Budget.Parse(text), Is.EqualTo(TimeSpan.FromSeconds(seconds)));

    [TestCase("")]
    [TestCase("0m")]
    [TestCase("30")]
    [TestCase("30m1h")]
    [TestCase("-5m")]
    [TestCase("9999h")]
    public void An_invalid_budget_is_rejected_with_an_example(string text) => Assert.That(() => Budget.Parse(text), Throws.TypeOf<BadInputException>().With.Message.Contains("30m"));
}
