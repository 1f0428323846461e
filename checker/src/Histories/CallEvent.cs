using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>A history event with its function, key and node interned as integer ids.</summary>
[StructLayout(LayoutKind.Auto)]
internal struct CallEvent
{
    public long Index;
    public long Time;
    public OperationValue Value;
    public int Process;
    public int Function;
    public int Key;
    public int Node;
    public OperationType Type;

    public static CallEvent Of(Operation operation, CallNames names) => new()
    {
        Index = operation.Index,
        Time = operation.Time,
        Process = operation.Process,
        Type = operation.Type,
        Function = names.Functions.IdOf(operation.Function),
        Key = names.Keys.IdOf(operation.Key),
        Node = names.Nodes.IdOf(operation.Node),
        Value = operation.Value,
    };
}
