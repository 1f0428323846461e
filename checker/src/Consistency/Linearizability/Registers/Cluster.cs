using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;

/// <summary>
/// One register value with its write and its reads. Calls and clusters are identified by index; -1 means none.
/// </summary>
internal struct Cluster
{
    public const int None = -1;

    public int Writer;

    /// <summary>The read that ended first.</summary>
    public int FirstRead;

    /// <summary>The read that began last.</summary>
    public int LastRead;

    /// <summary>The index of the value that replaced this one by compare-and-set.</summary>
    public int Successor;

    /// <summary>
    /// Whether the register definitely held this value, because it was initial, acknowledged or observed.
    /// </summary>
    public bool IsReal;

    public Cluster(int writer)
    {
        Writer = writer;
        FirstRead = LastRead = Successor = None;
    }

    public readonly bool IsCas(Partition partition) => Writer >= 0 && partition.Calls[Writer].Function == FunctionCode.Cas;
}
