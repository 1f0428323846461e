using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>The rarely used fields of a call, needed mainly for reports and time-based checks.</summary>
[StructLayout(LayoutKind.Auto)]
internal struct CallContext
{
    public long InvokeIndex;
    public long CompleteIndex;
    public long InvokeTime;
    public long CompleteTime;
    public int Process;
    public int Node;
}
