namespace Elastickv.Jepsen.Checker.Formats.Envelopes;

/// <summary>The data that a data key protects (spec §1.1). The values match the wire format.</summary>
internal enum KeyPurpose
{
    Unspecified = 0,
    Storage = 1,
    Raft = 2,
}
