namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>Nothing is done: the plan only waits for the step's trigger while clients go on.</summary>
public sealed record WaitStep : Step;
