namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>Why a model rejects a reply.</summary>
/// <param name="Rule">The command and what it got wrong, without keys or values.</param>
/// <param name="Message">The reply and the right one, as a sentence.</param>
internal sealed record Mismatch(string Rule, string Message);
