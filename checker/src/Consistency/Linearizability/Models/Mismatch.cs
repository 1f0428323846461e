using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>Why a model rejects a reply.</summary>
/// <param name="Rule">The command and what it got wrong, without keys or values.</param>
/// <param name="Message">The reply and the right one, as a sentence.</param>
/// <param name="Position">The request's index in its operation.</param>
/// <param name="Expected">The right reply in full; null if there is no single one.</param>
internal sealed record Mismatch(string Rule, string Message, int Position, string? Expected)
{
    /// <summary>The words with which a signature blames a write for the data that a later read finds.</summary>
    public const string WrongEffect = "leaves the wrong";

    /// <summary>The most characters of a reply that a verdict keeps.</summary>
    private const int MaxExpected = 10_000;

    /// <param name="operation">The history index of the request's operation.</param>
    public WrongRequest Locate(long operation) => new(operation, Position, Expected switch
    {
        null => null,
        _ when Message.Contains(Expected, StringComparison.Ordinal) => null,
        { Length: > MaxExpected } => $"{Expected.AsSpan(0, MaxExpected)}…",
        _ => Expected,
    });
}
