using Elastickv.Jepsen.Checker.Consistency.StoredValues;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations.Damage;

/// <summary>
/// Handles keys that a known bug damaged, as proven by the Raft log. Later replies for such keys are compared with the
/// stored rows instead of the model. Used for workloads that <c>StepAnalysis</c> does not cover.
/// </summary>
internal sealed class DamagedKeys(RunEvidence evidence)
{
    private readonly Dictionary<string, (KeyRows Rows, List<KeyDamage> Damage)?> _keys = new(StringComparer.Ordinal);

    private LoggedWrites Log => LogProofs.Read(evidence);

    public static DamagedKeys Of(RunEvidence evidence) => evidence.GetOrCreate(() => new DamagedKeys(evidence));

    /// <summary>Corrects the history of each key that an accepted bug damaged and that still has violations.</summary>
    public void Apply(ExplanationContext context, Predicate<string> accepts)
    {
        var anomalies = evidence.Current.Where(result => !StepAnalysis.Covers(result))
            .SelectMany(result => result.Violations.Where(IsAnomaly))
            .ToList();

        // A cycle names no key, and can hide others.
        var proofs = anomalies.SelectMany(evidence.OperationsOf).ToList();
        var transactions = proofs.Exists(one => one.Function == FunctionName.Txn)
            ? evidence.Attempts.FindAll(one => one.Invocation.Function == FunctionName.Txn)
            : [];
        var keys = anomalies.Select(finding => finding.Key)
            .Concat(proofs.Select(one => one.Key))
            .Concat(transactions.SelectMany(LoggedWrites.KeysOf))
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .Where(key => Find(key)?.Damage.Exists(damage => accepts(damage.Step)) == true)
            .ToList();
        if (keys.Count > 0)
            LogProofs.Apply(context, corrections => keys.Count(key => TryExcludeDamaged(corrections, key, accepts)));
    }

    /// <summary>Checks whether a request used a key after an accepted bug had damaged it.</summary>
    public bool MetDamage(Attempt attempt, Predicate<string> accepts) => !ModelCorrections.IsModelled(attempt)
        && !RedisKeys.AreNamedBy(attempt)
        && LoggedWrites.KeysOf(attempt).SelectMany(key => Find(key)?.Damage ?? [])
            .Any(damage => damage.Only is null && damage.From < attempt.Completion.Index && accepts(damage.Step));

    /// <summary>
    /// Labels non-linearizable keys with the damage found in the log, so that different bugs get separate causes.
    /// </summary>
    public CheckResult Diagnose(CheckResult result, Predicate<Finding> isExcused) => result with
    {
        Findings =
        [
            .. result.Findings.Select(finding => finding is { Key: { } key, Subject: not null, Diagnosis: null }
                && finding.Is(HistoryKinds.NotLinearizable)
                && Find(key)?.Damage.Find(one => one.Only is null && !isExcused(finding with { Step = one.Step }))
                    is { } first
                    ? finding with { Diagnosis = first.Step }
                    : finding),
        ],
    };

    /// <summary>
    /// Checks whether a finding is a client-visible consistency violation that a race could cause, rather than a
    /// specific model mismatch.
    /// </summary>
    private static bool IsAnomaly(Finding finding) =>
        finding is { Variant: null, Capture: null, Operations.IsEmpty: false }
        && KindCatalogue.Of(finding.Kind).CanBeQuarantined
        && MechanismCatalogue.Of(finding.Kind).Scope is MechanismScope.Key or MechanismScope.Itself;

    /// <summary>
    /// Returns a key's row history and proven damage. Returns null if it cannot be analyzed or is a register, which
    /// other rules handle exactly.
    /// </summary>
    private (KeyRows Rows, List<KeyDamage> Damage)? Find(string key)
    {
        if (_keys.TryGetValue(key, out var known))
            return known;
        if (Log.OperationsOn(key).All(one => one.Invocation.Function is FunctionName.Read or FunctionName.Write)
            || CommitIndex.Of(evidence).CommitsOf(key) is not { } commits || commits.Exists(HasUnsentValue))
            return _keys[key] = null;
        try
        {
            var rows = new KeyRows(CommitIndex.Of(evidence), Log, key, commits);
            return _keys[key] = (rows, new DamageFinder(CommitIndex.Of(evidence), Log, rows).Find());
        }
        catch (Exception exception) when (StoredMessage.IsUnreadable(exception))
        {
            return _keys[key] = null;
        }
    }

    /// <summary>
    /// Checks whether a commit stored a value that was never sent or whose write failed, which no race can explain.
    /// </summary>
    private bool HasUnsentValue(LoggedCommit commit) => commit.Stored
        .SelectMany(row => Log.MarkedIn(RowValues.ContentOf(row)))
        .Any(canary => Log.WritersOf(canary).All(writer => writer.Completion.Type == OperationType.Fail));

    private bool TryExcludeDamaged(Corrections corrections, string key, Predicate<string> accepts)
    {
        var (rows, damage) = Find(key)!.Value;
        var own = damage.FindAll(one => accepts(one.Step));
        var from = own.Where(one => one.Only is null).Min(one => (long?)one.From) ?? long.MaxValue;
        var racers = own.SelectMany(one => one.Only ?? []).ToHashSet(ReferenceEqualityComparer.Instance);
        var weakened = corrections.History.Weakened;
        var affected = Log.OperationsOn(key).Where(one => one.Completion.Index > from || racers.Contains(one)).ToList();
        if (affected.Find(one => one.IsOk && !weakened.Contains(one.Completion.Index) && !Fits(one)) is { } wrong)
        {
            corrections.Decline(
                $"#{wrong.Completion.Index} does not show what the rows of {PrintableText.Of(key)} held");
            return false;
        }

        foreach (var attempt in affected)
        {
            // An append that began before the damage may have been read before it.
            if (attempt.Invocation.Function == FunctionName.Txn)
                corrections.RemoveSteps(
                    attempt, one => one[1].Text == key && (ReadingCalls.IsRead(one) || IsUnseen(attempt, one)));
            else if (attempt.Completion.Index <= from)
                corrections.MakeIndeterminate(attempt);
        }

        new ModelCorrections(corrections)
            .StopChecking(affected.Where(one => one.Invocation.Function != FunctionName.Txn), from);
        return true;

        bool Fits(Attempt attempt)
        {
            try
            {
                return rows.Allows(attempt);
            }
            catch (Exception exception) when (StoredMessage.IsUnreadable(exception))
            {
                return false;
            }
        }

        bool IsUnseen(Attempt writer, OperationValue write) => writer.Completion.Index > from
            && !Log.OperationsOn(key).Any(reader => reader.IsOk && reader.Completion.Index <= from
                && StoredKey.TextsIn(reader.Completion.Value).Contains(write[2].Text, StringComparer.Ordinal));
    }
}
