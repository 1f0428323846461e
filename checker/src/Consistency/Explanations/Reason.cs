namespace Elastickv.Jepsen.Checker.Consistency.Explanations;

/// <param name="From">The number of the earlier call in the real-time order that the step states; -1 for none.</param>
/// <param name="To">The number of the later call; -1 for none.</param>
internal sealed record Reason(string Text, int From = -1, int To = -1);
