using System.Buffers;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Asks whether every error that a node answered with begins with a code in capitals, as <c>ERR</c> (spec §13.4, H-10, D-180): clients judge by it whether a write may have happened, and
/// some break on anything else.
/// </summary>
public sealed class ErrorCodeChecker : IChecker
{
    private static readonly SearchValues<char> CodeLetters = SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");

    /// <summary>The name by which a scenario asks for it.</summary>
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
        new(RunKinds.BareError, $"{operation.Node} replied to a {operation.Function} with an error that has no error code: {operation.Error}") { Node = operation.Node, Key = operation.Key, Time = operation.Time, Operations = [operation.Index] };
}
