using Elastickv.Jepsen.Checker.Causes.NodeErrors;

namespace Elastickv.Jepsen.Checker.Tests.Causes.NodeErrors;

internal sealed class PlaceholderTests
{
    [TestCase("the log ends at 17 but 20 is committed", "the log ends at N but N is committed")]
    [TestCase("entries up to 9 were committed, the log ends at 7", "entries up to N were committed, the log ends at N")]
    [TestCase("damaged record in 00-0a.wal at offset 67; refusing", "damaged record in N at offset N")]
    [TestCase("open store: key_id=3 is not loaded", "open store: key_id is not loaded")]
    public void A_headline_marks_where_numbers_stood(string error, string expected) =>
        Assert.That(ErrorSignature.AddPlaceholders(ErrorSignature.Of(error), error), Is.EqualTo(expected));
}
