using System.Text;
using Elastickv.Jepsen.Workloads.Tampering;

namespace Elastickv.Jepsen.Workloads.Tests.Tampering;

[TestFixture]
internal sealed class EditedRowsTests
{
    [TestCase("r.2", "!txn|r.2", ExpectedResult = "")]
    [TestCase("!raw|r.2", "!raw|r.21", ExpectedResult = "!raw|")]
    [TestCase("s.2", "", ExpectedResult = "")]
    public string Rows_are_planted_beside_a_written_key(string one, string other) => Encoding.ASCII.GetString(
        EditedRows.FindPrefix(new[] { other, one }.Select(Encoding.ASCII.GetBytes), "r.2"));
}
