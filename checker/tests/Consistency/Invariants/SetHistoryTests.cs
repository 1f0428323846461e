namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class SetHistoryTests
{
    [TestCase("read [1]", "garbage-read #1: #1 (read [1] by process 0) saw 1, which no operation could have added.")]
    [TestCase("read [1]; add 1", "future-read #1 #3: #1 (read [1] by process 0) saw 1 before any add of it began.")]
    [TestCase("add 1; read [1 1]", "duplicate-element #3: #3 (read [1 1] by process 1) saw 1 twice.")]
    [TestCase(
        "add 1; read []",
        "lost #1 #3: 1 is lost: #1 (add 1 by process 0) added it and it was confirmed at 0.001 s; no read ever saw it; #3 (read by process 1), which began at 0.002 s, did not see it.")]
    [TestCase("fly 1", "not-in-model: the set-full model does not support the operation #1 (fly 1 by process 0).")]
    public void Set_findings_have_the_expected_messages(string history, string expected) => Assert.That(CallScript.Told("set-full", history), Is.EqualTo(expected));

    [TestCase("add? 1; add 1; add 1; read []", "lost #3 #7")]
    [TestCase("add? 1; read [1]; read [1]; read []", "lost #1 #3 #7")]
    [TestCase("add 1; read []; read [1]", "stale #1 #3 #5")]
    [TestCase("read [1]; add? 1; read []", "future-read #1 #3")]
    [TestCase("add/x 1; read/y []; read?/x", "")]
    public void An_element_is_known_from_the_first_operation_that_proves_it(string history, string expected) =>
        Assert.That(CallScript.Found("set-full", history), Is.EqualTo(expected));

    [TestCase("add 1; read []; read [1]", "operations 3, reads 2, stable 1, stale 1")]
    [TestCase("add? 1; read []", "operations 2, reads 1")]
    public void Only_known_elements_are_counted(string history, string expected) => Assert.That(CallScript.Counted("set-full", history), Is.EqualTo(expected));

    [TestCase("add 1; read [1]; read [1 1]", "duplicate-element #5")]
    public void An_element_seen_twice_is_not_taken_for_stale(string history, string expected) => Assert.That(CallScript.Found("set-full", history), Is.EqualTo(expected));
}
