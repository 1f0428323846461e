using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// A finding with the state used to group it into a cause. Findings with the same final signature and diagnosis share a
/// cause.
/// </summary>
internal sealed class Clue
{
    private Clue? _cause;

    public Clue(RunRecord run, string checker, Finding finding, bool isViolation)
    {
        (Checker, Finding, IsViolation) = (checker, finding, isViolation);
        Mechanism = MechanismCatalogue.Of(finding.Kind);
        Operations =
        [
            .. finding.Operations
                .Where(index => index >= 0 && index < run.History.Count)
                .Select(index => run.History[(int)index])
        ];
        Time = finding.Time ?? Operations.Max(operation => (long?)operation.Time);
        Signature = Signatures.Of(Mechanism, finding);
    }

    public string Checker { get; }

    public Finding Finding { get; }

    /// <summary>Whether the finding proves a violation, as opposed to being inconclusive.</summary>
    public bool IsViolation { get; }

    public IReadOnlyList<Operation> Operations { get; }

    /// <summary>The finding's time, or else that of its last operation; null if it has neither.</summary>
    public long? Time { get; }

    /// <summary>Whether the finding was derived during cause analysis rather than reported by a checker.</summary>
    public bool IsAdded { get; init; }

    public Mechanism Mechanism { get; }

    /// <summary>The signature of the finding that this one is attributed to, or else its own.</summary>
    public string Signature { get => _cause?.Signature ?? field; set; }

    /// <summary>
    /// The diagnosis of the finding that caused this one, or else this finding's own. Distinguishes bugs with the same
    /// signature.
    /// </summary>
    public string? Diagnosis => _cause is null ? Finding.Diagnosis : _cause.Diagnosis;

    /// <summary>A heading for the cause that overrides the default of the failure mode; null for the default.</summary>
    public string? Title { get; set; }

    /// <summary>The affected node: that of the finding, unless a rule overrides it.</summary>
    public string? Node { get => field ?? Finding.Node; set; }

    /// <summary>Whether this finding has been attributed to another.</summary>
    public bool IsConsequence => _cause is not null;

    /// <summary>Whether this finding only restates another, and so is not listed as a separate consequence.</summary>
    public bool IsSummary { get; private set; }

    /// <summary>Whether a rule has explained this finding, so that later rules skip it.</summary>
    public bool IsExplained => IsConsequence || Title is not null;

    /// <summary>Attributes this finding to <c>cause</c>, unless that would form a cycle.</summary>
    public void Follow(Clue cause)
    {
        if (!cause.LeadsTo(this))
            _cause = cause;
    }

    /// <summary>Attributes this finding to <c>detail</c> and marks it as a restatement.</summary>
    public void SumUp(Clue detail)
    {
        Follow(detail);
        IsSummary = true;
    }

    private bool LeadsTo(Clue other) => this == other || _cause?.LeadsTo(other) == true;
}
