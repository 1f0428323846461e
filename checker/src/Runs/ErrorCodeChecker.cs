using System.Buffers;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks that every error reply starts with an upper-case code such as <c>ERR</c> (spec §13.4, H-10, D-180). Clients
/// use it to decide whether a write may have happened, and some break without it.
/// </summary>
internal sealed class ErrorCodeChecker : IChecker
{
    private static readonly SearchValues<char> CodeLetters = SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");

    /// <summary>The name by which a scenario enables this checker.</summary>
    public const string Title = "error-codes";

    public string Name => Title;

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var errors = run.History.Where(operation => operation.Failure == Failure.NodeError).ToList();
        var bare = errors.Where(operation => !HasCode(operation.Error!)).ToList();
        var looked = ImmutableSortedDictionary<string, long>.Empty.Add("errors", errors.Count).Add("without-code", bare.Count);
        var findings = bare.DistinctBy(operation => operation.Node).Select(Explain).ToImmutableArray();
        return new CheckResult(Name, findings.IsEmpty ? Verdict.Valid : Verdict.Invalid, findings, looked);
    }

    private static bool HasCode(string error)
    {
        var end = error.IndexOf(' ', StringComparison.Ordinal);
        var code = error.AsSpan(0, end < 0 ? error.Length : end);

        // Go words the end of a connection as "EOF", which only looks like a code.
        return code is not ("" or "EOF") && !code.ContainsAnyExcept(CodeLetters);
    }

    private static Finding Explain(Operation operation) =>
        new(
            RunKinds.BareError,
            $"{operation.Node} replied to a {operation.Function} with an error that has no error code: "
                + $"{operation.Error}")
        {
            Node = operation.Node,
            Key = operation.Key,
            Time = operation.Time,
            Operations = [operation.Index],
        };
}
