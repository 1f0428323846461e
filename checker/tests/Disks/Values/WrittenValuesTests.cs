using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Values;

internal sealed class WrittenValuesTests
{
    private static readonly byte[] Canary = [.. Enumerable.Repeat((byte)'c', 47)];

    private readonly WrittenValues _values = WrittenValues.In(new ForgedCluster().Run() with
    {
        Canaries = [new Canary(Phase.Phase0, "r1", Canary, Acked: true)],
        History = new History([
            Write(0, OperationType.Invoke, "\u0001"), Write(1, OperationType.Ok, "\u0001"),
            Write(2, OperationType.Invoke, ""), Write(3, OperationType.Info, ""),
        ]),
    });

    [TestCase("r1", "\u0001", true)]
    [TestCase("r1", "", true)]
    [TestCase("r1", "\u0002", false)]
    [TestCase("r2", "\u0001", false)]
    public void A_value_too_short_for_the_scan_is_still_recognized(string key, string value, bool isKnown) =>
        Assert.That(_values.IsShort(key, System.Text.Encoding.ASCII.GetBytes(value)), Is.EqualTo(isKnown));

    [Test]
    public void A_value_is_found_at_any_offset_in_a_row([Values(0, 1, 2, 500)] int before, [Values(0, 1, 900)] int after)
    {
        byte[] held = [.. new byte[before], .. Canary, .. new byte[after]];

        Assert.That(_values.Find("r1", held)?.Bytes.ToArray(), Is.EqualTo(Canary));
    }

    private static Operation Write(long index, OperationType type, string value) =>
        new() { Index = index, Time = index, Process = 1, Type = type, Function = FunctionName.Write, Key = "r1", Value = OperationValue.Of(value) };
}
