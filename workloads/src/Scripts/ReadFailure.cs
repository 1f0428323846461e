using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>A read's failure, as an outcome names it and as the node has worded it.</summary>
internal sealed record ReadFailure(string Answer, string Error)
{
    public bool IsTimeout => !IsDamage
        && (Answer == StepContext.NoAnswer || ErrorTexts.Classify(Error) == ErrorMeaning.Timeout);

    /// <summary>Whether the error reports damaged data, which neither an election nor a retry explains.</summary>
    public bool IsDamage => StorageErrors.IsCipherError(Error)
        || (StorageErrors.IsDamage(Error) && ErrorTexts.Classify(Error) is null);

    /// <summary>Whether a correct node may give this error for a while, as during an election.</summary>
    public bool MayPass => !IsTimeout && !IsDamage && (LacksLeader
        || Answer.StartsWith("503 ", StringComparison.Ordinal) || ErrorTexts.Classify(Error) is not null
        || !ErrorTexts.IsAccusing(Error));

    /// <summary>Whether the cluster lost its leader meanwhile, which an error such as HTTP 500 does not say.</summary>
    public bool LacksLeader { get; init; }

    /// <summary>
    /// Waits for a leader and returns true if these failures may pass. Otherwise records them, and returns false.
    /// </summary>
    public static async Task<bool> PrepareRetryAsync(
        StepContext step, string request, List<ReadFailure> failures, int tried)
    {
        var isServing = step.CanServe && !step.IsStalled && !failures.Exists(failure => failure.IsTimeout);
        var lacksLeader =
            isServing && failures is not [] && !await step.Scripted.HasKeptLeadersAsync(step.Timeout, step.Stop);
        failures = failures.ConvertAll(failure => failure with { LacksLeader = lacksLeader });
        if (tried < LifeClient.Tries && isServing && failures is not [] && failures.TrueForAll(one => one.MayPass))
        {
            await step.SleepAsync((tried - 1) * LifeClient.RetryMilliseconds);
            await step.SettleAsync(awaitsRegistration: false);
            return true;
        }

        failures.ForEach(failure => failure.AddTo(step.Outcome, request, isServing && !lacksLeader));
        return false;
    }

    /// <summary>
    /// Records a failure that was not retried, or has lasted. It is no loss of data if the node has not answered, or if
    /// a node that is stalled or down has only said that it cannot serve.
    /// </summary>
    public void AddTo(LifeOutcome outcome, string request, bool isServing)
    {
        if (IsTimeout || (MayPass && !isServing))
        {
            outcome.Add(LifeOutcome.Stuck, "a request gets no answer");
            return;
        }

        outcome.Add(LifeOutcome.Reads, $"{request} fails: {Answer}");
        outcome.Add(LifeOutcome.Violations, LifeViolations.Unreadable);
    }
}
