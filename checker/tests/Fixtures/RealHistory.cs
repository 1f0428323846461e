using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Fixtures;

/// <summary>The operations on a few keys in a run of elastickv d9a031d.</summary>
internal static class RealHistory
{
    public static List<Operation> Read(string name)
    {
        using var lines = new MemoryStream(RealNode.Read($"replays/{name}.jsonl.gz"));
        return [.. new HistoryReader(lines, name).ReadAll()];
    }
}
