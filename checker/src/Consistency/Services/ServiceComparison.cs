using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>
/// Checks one client's replies on its private data against an AWS service's model. A wrong read is blamed on the last
/// write not yet read back. After an unexplained mismatch, the affected rows are ignored until overwritten.
/// </summary>
/// <param name="group">The key group's name, for findings.</param>
internal sealed class ServiceComparison(string kind, string? group)
{
    private readonly HashSet<string> _unknown = new(StringComparer.Ordinal);
    private readonly List<ServiceCall> _unconfirmed = [];
    private readonly SequentialRun<Rows> _run = new(Rows.Empty, kind, group);

    /// <summary>The differences from the real service found so far, in order.</summary>
    public List<Finding> Findings => _run.Findings;

    public long Compared { get; private set; }

    /// <param name="call">The next step that completed.</param>
    public void Add(ServiceCall call)
    {
        var step = call.Step;
        if (step.IsOverwrite)
            _unknown.ExceptWith(step.Scopes);
        if (!step.IsOverwrite && Overlap(step.Scopes, _unknown))
        {
            _unknown.UnionWith(step.IsReadOnly ? [] : step.Scopes);
            return;
        }

        Compared++;
        if (!_run.TryRun(call.Call, call))
            Report(call);
        else if (step.IsReadOnly)
            _unconfirmed.RemoveAll(write => Overlap(write.Step.Scopes, step.Scopes));
        else
            _unconfirmed.Add(call);
    }

    private static bool Overlap(IEnumerable<string> scopes, IEnumerable<string> others) =>
        scopes.Any(scope => others.Any(other =>
        scope.StartsWith(other, StringComparison.Ordinal) || other.StartsWith(scope, StringComparison.Ordinal)));

    private void Report(ServiceCall call)
    {
        var mismatch = call.Describe(_run.State.Likeliest);
        var (variant, message) = (mismatch.Rule, mismatch.Message);
        var write = call.IsReadOnly ? _unconfirmed.FindLast(one => Overlap(one.Step.Scopes, call.Step.Scopes)) : null;
        if (write is not null)
        {
            variant = $"{write.Exchange.Operation} {Mismatch.WrongEffect} contents";
            message += $" Preceding write: {write.Exchange}.";
        }

        _run.Report(call.Call, variant, message, write?.Call.Index, mismatch);
        _unknown.UnionWith(call.Step.Scopes);
    }
}
