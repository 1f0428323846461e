using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>A finding on its way to its cause. Clues that end with the same signature have one cause.</summary>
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

    /// <summary>Whether it proves that something went wrong, and is not inconclusive.</summary>
    public bool IsViolation { get; }

    /// <summary>The operations that prove it.</summary>
    public IReadOnlyList<Operation> Operations { get; }

    /// <summary>When it could be seen: with the last of the operations that prove it. Null if nothing tells.</summary>
    public long? Time { get; }

    /// <summary>Whether no checker found it: it only says why others did.</summary>
    public bool IsAdded { get; init; }

    public Mechanism Mechanism { get; }

    /// <summary>Its own signature, or that of the clue which it follows.</summary>
    public string Signature { get => _cause?.Signature ?? field; set; }

    /// <summary>Keeps bugs with one signature apart.</summary>
    public string? Diagnosis => _cause is null ? Finding.Diagnosis : _cause.Diagnosis;

    /// <summary>The heading of its cause, where a rule knows a better one than the mechanism's.</summary>
    public string? Title { get; set; }

    /// <summary>The node that shows it. A rule may know better than the finding.</summary>
    public string? Node { get => field ?? Finding.Node; set; }

    /// <summary>Whether it results from the bug and does not show the bug itself.</summary>
    public bool IsConsequence => _cause is not null;

    /// <summary>Whether it only repeats what another clue says, and so is no kind of violation of its own.</summary>
    public bool IsSummary { get; private set; }

    /// <summary>Whether a rule has found its explanation. Later rules leave it alone.</summary>
    public bool IsExplained => IsConsequence || Title is not null;

    /// <summary>Lists this clue under the cause of another.</summary>
    public void Follow(Clue cause)
    {
        if (!cause.LeadsTo(this))
            _cause = cause;
    }

    /// <summary>Counts this clue with another, of which it says nothing new.</summary>
    public void SumUp(Clue detail)
    {
        Follow(detail);
        IsSummary = true;
    }

    private bool LeadsTo(Clue other) => this == other || _cause?.LeadsTo(other) == true;
}
