using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>Something of the machine that the suite and its nodes can run out of.</summary>
/// <param name="Problem">The beginning of the message about a shortage.</param>
/// <param name="ReadFree">Measures what is left; the largest number if there is no limit.</param>
internal sealed record MachineResource(string Name, string Problem, string Remedy, Func<long> ReadFree)
{
    public bool IsBytes { get; init; } = true;

    /// <summary>Whether each process has the whole amount to itself, so that fewer nodes do not help.</summary>
    public bool IsPerProcess { get; init; }

    /// <summary>The amount without which a node certainly fails. Only this refuses a machine.</summary>
    public long Minimum { get; init; }

    /// <summary>What a node usually takes, with the suite's work for it.</summary>
    public long Usual { get; init; }

    /// <summary>What a node takes that has no workload, as in a life; null for <see cref="Usual"/>.</summary>
    public long? Unloaded { get; init; }

    /// <summary>Whether each Raft group of a node takes the usual amount.</summary>
    public bool IsPerGroup { get; init; }

    /// <summary>The amount below which work stops even without an error; 0 for none.</summary>
    public long Exhausted { get; init; }

    /// <summary>The amount below which an error with one of the <see cref="Symptoms"/> is the machine's.</summary>
    public long Scarce { get; init; }

    public ImmutableArray<string> Symptoms { get; init; } = [];

    public string Shortage => $"{Problem}: {Remedy}.";

    /// <summary>Returns what one node takes.</summary>
    public long FindShare(int groups, bool isLoaded) =>
        (isLoaded ? Usual : Unloaded ?? Usual) * (IsPerGroup ? groups : 1);

    public bool IsExhausted() => Exhausted > 0 && ReadFree() < Exhausted;

    public bool Explains(string error) =>
        Symptoms.Any(phrase => error.Contains(phrase, StringComparison.OrdinalIgnoreCase)) && ReadFree() < Scarce;

    public Examination Examine(int nodes)
    {
        var (free, shares) = (Math.Max(0, ReadFree()), IsPerProcess ? Math.Min(nodes, 1) : nodes);
        if (free >= Usual * shares)
            return new Examination(Name, Grade.Good, free == long.MaxValue ? "no limit" : $"{Format(free)} available");
        return new Examination(
            Name,
            free < Minimum * shares ? Grade.Missing : Grade.Limited,
            $"only {Format(free)} available, and a run usually needs {Format(Usual * shares)}",
            Remedy);
    }

    private string Format(long amount) => !IsBytes ? $"{amount}"
        : amount < 10L << 30 ? $"{amount >> 20} MB"
        : $"{amount >> 30} GB";
}
