using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Records.Replay;

internal static class SubjectText
{
    /// <summary>The binary or image, with its digest and commit where they are known.</summary>
    public static string Node(RunSubject subject)
    {
        var kind = subject.Driver == RunSubject.DockerDriver ? "image" : "binary";
        var digest = subject.Digest is null ? "" : $" ({subject.Digest})";
        var commit = subject.Commit is null ? "" : $", commit {ShellWords.Quote(subject.Commit)}";
        return $"{kind} {ShellWords.Quote(subject.Node)}{digest}{commit}";
    }

    /// <summary>The notice for a plan that is replayed on another node; null if the node is the same.</summary>
    public static string? Change(RunSubject recorded, RunSubject now)
    {
        var isSame = recorded.Digest is null ? recorded.Node == now.Node : recorded.Digest == now.Digest;
        return isSame ? null : $"Replaying on another node: the plan was recorded on {Node(recorded)}; this run tests {Node(now)}.";
    }
}
