using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Models;

internal sealed class MultiRegisterModelTests
{
    [TestCase("read [[1 2]]", true)]
    [TestCase("write [[1 2]]", false)]
    [TestCase("swap [[1 2]]", false)]
    [TestCase("read 1", false)]
    public void Only_a_supported_read_is_a_read_only_observation(string call, bool isSo) =>
        Assert.That((new MultiRegisterModel().IsReadOnly(Sketch.One(call)), new MultiRegisterModel().IsObservation(Sketch.One(call))), Is.EqualTo((isSo, isSo)));
}
