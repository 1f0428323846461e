using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class RunWindowTests
{
    /// <summary>A run of so many times a filling before and behind the position, between bytes that end every run.</summary>
    [TestCase("a", 10, 10, 20, false, true, 0)]
    [TestCase("a", 10, 10, 22, false, true, 0)]
    [TestCase("a", 10, 10, 23, false, false, 10)]
    [TestCase("\t\r", 5, 5, 20, false, true, 0)]
    [TestCase("\b", 10, 10, 20, false, false, 0)]
    [TestCase("\u000E", 10, 10, 20, false, false, 0)]
    [TestCase("\u00C3\u00A9", 10, 0, 20, true, true, 0)]
    [TestCase("\u00C2\u00A9", 0, 10, 20, true, true, 0)]
    [TestCase("\u00C3\u00A9\u0001\u0001", 3, 3, 24, true, false, 0)]
    [TestCase("\u00C3\u00A9\u0001\u0001", 3, 3, 25, false, false, 12)]
    [TestCase("\u00C3\u00A9\u00A9", 5, 5, 20, false, true, 0)]
    [TestCase("\u00C3\u00E9", 5, 5, 20, false, true, 0)]
    [TestCase("\u0001", 32, 1, 64, true, false, 0)]
    [TestCase("\u0001", 1, 32, 64, true, false, 0)]
    [TestCase("a", 32, 1, 64, true, true, 0)]
    [TestCase("\u0001", 31, 31, 64, false, false, 31)]
    [TestCase("\u0001", 31, 31, 65, true, true, 0)]
    public void A_run_is_ruled_out_if_its_ends_are_too_close_together(string filling, int before, int behind, int shortest, bool latin, bool plain, int reach)
    {
        // The byte beside the run is no UTF-8, but the window takes it for printable: text seems longer by one on either side.
        var text = Views.Repeat("\0\u00FF", 20) + Views.Repeat(filling, before + behind) + Views.Repeat("\u00FF\0", 20);
        var position = 40 + (before * filling.Length);

        var may = RunWindow.MayHoldRun(Views.Bytes(text), position, shortest, out var maybeLatin, out var maybePlain, out var end);

        Assert.That((may, maybeLatin, maybePlain, end), Is.EqualTo((latin || plain, latin, plain, reach == 0 ? 0 : position + reach)));
    }

    [TestCase(32, true)]
    [TestCase(33, false)]
    [TestCase(68, false)]
    [TestCase(69, true)]
    public void Nothing_is_ruled_out_where_the_window_would_leave_the_text(int position, bool may) =>
        Assert.That(RunWindow.MayHoldRun(Views.Bytes(Views.Repeat("\0\u00FF", 50)), position, 16, out _, out _, out _), Is.EqualTo(may));
}
