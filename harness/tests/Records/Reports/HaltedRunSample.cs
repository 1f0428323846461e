using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;
using static Elastickv.Jepsen.Harness.Tests.Records.Reports.Html.PageTimeline;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports;

/// <summary>A run in which n1 halts on an admin call, in the middle of a long log and with its clock set.</summary>
internal static class HaltedRunSample
{
    public const string Halt = "2027/01/01 13:00:05 ERROR halting apply";
    public const string Markup = "</script><img src=x onerror=alert(1)> (.*";

    private static readonly Finding Died = new("died", $"n1 exited: {Halt}") { Node = "n1", Time = 5_000_000_000 };

    public static RunVerdict Result { get; } =
        new([new CheckResult("refusals", Verdict.Invalid, [Died], ImmutableSortedDictionary<string, long>.Empty)])
        {
            Causes =
                [new Cause("node-died", "a halt", Died, 1) { Signature = "node-down: x", Time = Died.Time, Nodes = ["n1"] }],
        };

    public static StoredRun Run(string folder) => FailedRunSample.Run(folder) with
    {
        Timeline =
        [
            At(0, RunEventKind.NodeStart, StartReason.First, "n1"),
            RunEvent.Of(5_000_000_000, RunEventKind.NodeExit, "unrequested", ["n1"], new NodeExited(1, Halt)),
            At(5.1, RunEventKind.ForbiddenCall, "bootstrap twice", "n1", "no reply"),
            At(10, RunEventKind.Capture, CaptureLabel.Final, "n1"),
        ],
        Disks =
        [
            Disk("n1", [.. Noise(0), Halt, .. Noise(8), new string('x', 100_000)]),
            Disk("n2", [$"{Markup}\e[31m"]),
        ],
    };

    private static IEnumerable<string> Noise(int second) =>
        Enumerable.Range(0, 5_000).Select(line => $"2027/01/01 12:00:0{second} noise {second}-{line}");

    private static DiskImage Disk(string node, string[] lines)
    {
        var log = Encoding.UTF8.GetBytes(string.Join('\n', lines));
        return new DiskImage(
            node, CaptureLabel.Final, [new DiskFile("node.log", log.Length, () => new MemoryStream(log))]);
    }
}
