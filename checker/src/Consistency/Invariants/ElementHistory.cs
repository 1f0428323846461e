namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>The adds and reads of one set element. Positions are event positions; -1 means none.</summary>
internal sealed class ElementHistory
{
    /// <summary>The call number of the first acknowledged add, or else of the first add.</summary>
    public int Add { get; set; } = -1;

    /// <summary>The call number of the add that was invoked first.</summary>
    public int FirstAdd { get; init; }

    /// <summary>The earliest position at which the element can be present: the invocation of its first add.</summary>
    public int PossibleFrom { get; init; }

    /// <summary>
    /// The position from which the element must be present, because an add was acknowledged or a read saw it.
    /// </summary>
    public int KnownFrom { get; set; } = int.MaxValue;

    /// <summary>The time at which the element was first confirmed, in nanoseconds of the run.</summary>
    public long KnownTime { get; set; }

    /// <summary>The index of the read that first confirmed the element; -1 if no read was first.</summary>
    public int KnownBy { get; set; } = -1;

    /// <summary>The indices of the reads that saw the element, ascending.</summary>
    public List<int> SeenBy { get; } = [];

    public bool IsKnown => KnownFrom != int.MaxValue;
}
