namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;

/// <summary>
/// The interval between the first completion and the last invocation of the calls on one value or compare-and-set chain
/// (Gibbons and Korach, 1997). In a forward zone the completion comes first, and the register held these values
/// throughout. In a backward zone all calls overlap, and one instant suffices.
/// </summary>
/// <param name="FirstToEnd">The call that completes first; -1 for the initial state.</param>
/// <param name="LastToStart">The call that is invoked last; -1 for the initial state.</param>
internal readonly record struct Zone(int FirstEnd, int LastStart, int FirstToEnd, int LastToStart) : IComparable<Zone>
{
    public bool IsForward => FirstEnd < LastStart;

    public int CompareTo(Zone other) => FirstEnd.CompareTo(other.FirstEnd);

    /// <summary>Checks whether real time forces each of two zones to precede the other.</summary>
    public bool Conflicts(in Zone other) => FirstEnd < other.LastStart && other.FirstEnd < LastStart;
}
