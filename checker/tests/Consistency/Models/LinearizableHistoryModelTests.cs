using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Models;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class LinearizableHistoryModelTests
{
    [Test]
    public void For_single_objects_strict_serializability_is_offered_too() =>
        Assert.That(new LinearizableHistoryModel("lock", "", _ => LinearizableModel.Mutex()).Consistencies, Is.EqualTo(new[] { "linearizable", "strict-serializable" }));
}
