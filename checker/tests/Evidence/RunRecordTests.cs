using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class RunRecordTests
{
    [Test]
    public void Process_output_is_in_scope_by_default() => Assert.That(TestRun.Of([], []).OutputIsInScope, Is.True);

    [TestCase(1, true)]
    [TestCase(2, true)]
    [TestCase(3, false)]
    public void Either_KEK_unwraps_a_data_key(byte kek, bool opens)
    {
        var run = TestRun.Of([], []) with { Kek = Key(1), NextKek = Key(2) };
        Assert.That(run.Unwrap(Sealer.Wrap(Key(kek), Key(9), new byte[12])), Is.EqualTo(opens ? Key(9) : null));
    }

    private static byte[] Key(byte each) => [.. Enumerable.Repeat(each, 32)];
}
