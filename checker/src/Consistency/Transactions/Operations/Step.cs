using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

/// <summary>
/// One read or write of a transaction, in 16 bytes. A write's index in the step table identifies its version.
/// </summary>
[StructLayout(LayoutKind.Auto)]
internal struct Step
{
    /// <summary>
    /// The value's code (see <see cref="ValueCodes"/>), or a packed <see cref="ListRead"/> for a list read.
    /// </summary>
    public long Value;

    /// <summary>The key's number.</summary>
    public int Key;

    public StepKind Kind;
}
