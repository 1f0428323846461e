using Elastickv.Jepsen.Checker.Consistency.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Explanations;

internal sealed class CallSpanTests
{
    [TestCase("read @5-8", "from #0 to #1, 0.005000 to 0.008000 s")]
    [TestCase("read @0-8", "from #0 to #1, 0.000000 to 0.008000 s")]
    [TestCase("read @0-0", "from #0 to #1")]
    [TestCase("read? @5-8", "from #0 on, outcome unknown, 0.005000 s")]
    [TestCase("read! @5-8", "from #0 on, failed, 0.005000 s")]
    public void A_call_span_shows_times_when_the_history_has_them(string call, string expected) => Assert.That(CallSpan.Of(CallScript.Calls(call)[0]), Is.EqualTo(expected));
}
