using Elastickv.Jepsen.Checker.Formats.Entries;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A leader acknowledged a key-management call with the log index at which it took effect.</summary>
/// <param name="Probe">The name of the probe that made the call.</param>
/// <param name="Key">The key that it is about; for a bootstrap, the storage key.</param>
/// <param name="Index">The index in the reply.</param>
[EventType("key-change-acknowledged")]
internal sealed record KeyChangeAcknowledged(
    string Probe, EncryptionEntryKind Change, uint Key, ulong Index) : EventData
{
    public override string Describe() => $"{Change} with key {Key} at entry {Index}";
}
