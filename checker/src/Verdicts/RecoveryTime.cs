using System.Globalization;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>How long the cluster took to acknowledge a write after a fault was healed.</summary>
/// <param name="Begin">When it was injected, in nanoseconds since the start of the run.</param>
/// <param name="Seconds">
/// The time from its healing to the reply to the first later write that succeeded, if one did.
/// </param>
/// <param name="Disturbed">Whether another fault was active in that time.</param>
internal sealed record RecoveryTime(string Fault, long Begin, double? Seconds, bool Disturbed)
{
    public override string ToString() => Seconds is { } seconds
        ? string.Create(CultureInfo.InvariantCulture, $"recovered in {seconds:0.00} s{(Disturbed ? ", under another fault" : "")}")
        : "no later write succeeded";
}
