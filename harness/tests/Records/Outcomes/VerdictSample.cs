using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Tests.Records.Outcomes;

internal static class VerdictSample
{
    /// <param name="cause">Empty, or <c>new</c>, <c>symptom</c> or <c>proven</c> and a mechanism. It is on n1.</param>
    /// <param name="doubt">Empty, or the kind of an inconclusive finding, and then its subject or node.</param>
    public static RunVerdict Of(string cause = "", string doubt = "")
    {
        var words = doubt.Split(' ', 2);
        var finding = new Finding(words[0], "why")
        {
            IsDoubt = true,
            Subject = words.ElementAtOrDefault(1),
            Node = doubt.Split(' ') is [.., "n1" or "n2" or "n3"] ? doubt[^2..] : null,
            Issue = words[0] == "quarantined" ? "U-1" : null,
        };
        var check = doubt.Length == 0 ? Check("durable", Verdict.Valid) : Check("durable", Verdict.Unknown, finding);
        if (finding.Subject is { } name)
            check = check with { NotTested = [new Untested(ReasonOf(finding.Kind), name, "why")] };
        if (cause.Split(' ') is not [var status, var mechanism])
            return new RunVerdict([check]);
        var shown = new Cause(mechanism, mechanism, new Finding(mechanism, "what"), 1)
        {
            Known = status == "new" ? null : "U-1 link",
            Explained = status == "proven" ? "how" : null,
            Nodes = ["n1"],
        };
        return new RunVerdict([Check("refusals", Verdict.Invalid, shown.First), check]) { Causes = [shown] };
    }

    private static UntestedReason ReasonOf(string kind) => kind switch
    {
        "fault-avoided" => UntestedReason.Avoided,
        "step-unsupported" => UntestedReason.Unsupported,
        "quarantined" => UntestedReason.Quarantined,
        _ => UntestedReason.NotReached,
    };

    private static CheckResult Check(string name, Verdict verdict, params ImmutableArray<Finding> findings) =>
        new(name, verdict, findings, ImmutableSortedDictionary<string, long>.Empty);
}
