using System.IO.Compression;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>
/// 3,594 steps of elastickv d9a031d, recorded by a prototype: each life with the errors of its nodes and its other
/// violations. Masked numbers are written as 7.
/// </summary>
internal static class RecordedLives
{
    public static Dictionary<string, LifeOutcome> All { get; } = Read();

    private static Dictionary<string, LifeOutcome> Read()
    {
        using var packed = typeof(RecordedLives).Assembly.GetManifestResourceStream("lives-d9a031d.tsv.gz")!;
        using var text = new StreamReader(new GZipStream(packed, CompressionMode.Decompress));
        return text.ReadToEnd().Split('\n').Select(line => line.Split('\t')).ToDictionary(
            fields => fields[0],
            fields => new LifeOutcome()
                .Add(LifeOutcome.Status, Describe(fields[1]))
                .Add(LifeOutcome.Peer, Describe(fields[2]))
                .Add(LifeOutcome.Violations, fields[3].Split(' ', StringSplitOptions.RemoveEmptyEntries))
                .Complete(Life.Parse(fields[0])),
            StringComparer.Ordinal);

        static string Describe(string error) =>
            error is "" ? LifeOutcome.Runs : LifeOutcome.Exits + ErrorSignature.Of(error);
    }
}
