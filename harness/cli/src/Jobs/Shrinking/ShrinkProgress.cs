using System.Globalization;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Shrinking;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>Prints a progress line for each shrinking attempt and saves each smaller plan.</summary>
internal sealed class ShrinkProgress(string smallest, TextWriter output) : IShrinkObserver
{
    private bool _isRunning;

    /// <summary>Whether a rerun has reproduced the failure. The first smaller plan is saved without a rerun.</summary>
    public bool IsConfirmed { get; set; }

    public void Tries(Plan plan)
    {
        EndLine();
        _isRunning = true;
        output.Write($"  {PlanSize.Of(plan)} … ");
        output.Flush();
    }

    public void Tried(bool isShown)
    {
        _isRunning = false;
        IsConfirmed |= isShown;
        output.WriteLine(isShown ? "reproduced" : "not reproduced");
    }

    public void Shrunk(Plan plan)
    {
        EndLine();
        PlanFile.Write(plan, smallest);
        output.WriteLine($"smallest so far: {PlanSize.Of(plan)}{(IsConfirmed ? "" : " (unconfirmed)")}");
    }

    public void Unreliable(ShrinkResult smaller, Plan larger) =>
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"reproduced in only {smaller.Shown} of {smaller.Runs} runs; going back to {PlanSize.Of(larger)}"));

    private void EndLine()
    {
        if (_isRunning)
            output.WriteLine("not finished");
        _isRunning = false;
    }
}
