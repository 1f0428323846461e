namespace Elastickv.Jepsen.Checker.Histories;

[Flags]
internal enum OperationField
{
    None = 0,
    Index = 1 << 0,
    Time = 1 << 1,
    Process = 1 << 2,
    Type = 1 << 3,
    Function = 1 << 4,
    Key = 1 << 5,
    Value = 1 << 6,
    Error = 1 << 7,
    Node = 1 << 8,
}
