namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Which of a step's reads of the sidecar is trapped.</summary>
/// <param name="Number">Its number, from 1; null for the first read after the call's entry is in the log.</param>
/// <param name="IsCheck">Whether it must come before that entry.</param>
internal sealed record ReadAim(int? Number, bool IsCheck = false)
{
    private const int MaxReads = 50;

    /// <summary>The read with which a node applies a key change.</summary>
    public static ReadAim Apply { get; } = new(Number: null);

    /// <summary>Parses <c>check</c>, <c>apply</c> or a number. Returns null for any other word.</summary>
    public static ReadAim? Parse(string word) => word switch
    {
        "check" => new(1, IsCheck: true),
        "apply" => Apply,
        _ => int.TryParse(word, out var number) && number is >= 1 and <= MaxReads ? new(number) : null,
    };

    public override string ToString() =>
        IsCheck ? "the checking read" : Number is null ? "the applying read" : $"read {Number}";
}
