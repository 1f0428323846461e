namespace Elastickv.Jepsen.Checker.Formats.Inventories;

/// <summary>What a line of an inventory is about. In lower case, it is the field that holds the line's names.</summary>
internal enum Topic
{
    Row,
    Entry,
    Version,
    File,
    Store,
    Flag,
    Call,
    Refusal,
}
