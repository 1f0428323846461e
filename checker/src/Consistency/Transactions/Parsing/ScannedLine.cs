using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;

/// <summary>
/// The fields of a scanned history line other than its steps. A missing index or process is negative.
/// </summary>
internal struct ScannedLine
{
    public long Index;
    public long Time;
    public long Process;
    public OperationType? Type;
    public string? Node;
    public bool HasValue;
}
