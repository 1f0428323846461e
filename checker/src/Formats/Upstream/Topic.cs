namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>
/// The subject of an inventory entry. Its lower-case name is the JSON field that lists the entry's names.
/// </summary>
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
