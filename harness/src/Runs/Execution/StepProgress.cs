namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>A step's start and completion signals, on which other steps wait.</summary>
internal sealed class StepProgress
{
    private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _done = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>A task that completes when the step starts or is skipped.</summary>
    public Task Begun => _begun.Task;

    /// <summary>A task that completes when the step finishes or is skipped.</summary>
    public Task Done => _done.Task;

    public void Begin() => _begun.TrySetResult();

    public void Finish()
    {
        _begun.TrySetResult();
        _done.TrySetResult();
    }
}
