using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class CanaryTypeTests
{
    [Test]
    public void Collections_hold_parts([Values("list", "hash", "stream", "object", "message")] string type) => Assert.That(CanaryType.IsPart(type), Is.True);

    [Test]
    public void Strings_and_unknown_types_are_whole_values([Values("string", "never-heard-of")] string type) => Assert.That(CanaryType.IsPart(type), Is.False);
}
