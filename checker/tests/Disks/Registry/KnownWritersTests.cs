using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Registry;

internal sealed class KnownWritersTests
{
    [Test]
    public void Registrations_are_collected_from_rows_and_surviving_entries()
    {
        ForgedEntry[] log =
        [
            Sketch.Register(4, 1, "n1", 1), Sketch.Rotate(5, 3), Sketch.Register(6, 3, "n1", 2), Sketch.Register(7, 3, "n1", 2), Sketch.Register(8, 3, "n1", 9), new(3, 8, []),
        ];
        var run = Sketch.Run(Sketch.Node("n1", log).WithSnapshot(9, Sketch.Writer(1, "n1", 0, 4)));
        using var keys = new DiskKeys(run);
        var (first, second) = (new Nonce(Sketch.Id("n1"), 1, 1), new Nonce(Sketch.Id("n1"), 2, 1));

        var writers = KnownWriters.Of(run, keys);

        Assert.That((writers.FirstSeen(1, first.Node), writers.LastSeen(1, first.Node)), Is.EqualTo((0, 4)));
        Assert.That((writers.FirstSeen(3, first.Node), writers.LastSeen(3, first.Node)), Is.EqualTo((1, 2)));
        Assert.That(
            (
                writers.WasRegisteredAtIntroduction(3, first),
                writers.WasRegisteredAtIntroduction(3, second),
                writers.BroughtAt(3),
                writers.RegisteredAt(3, second)),
            Is.EqualTo((true, false, 5UL, 6UL)));
        Assert.That(new ulong?[] { writers.FirstSeen(2, first.Node), writers.BroughtAt(1), writers.RegisteredAt(1, first) }, Is.All.Null);
    }
}
