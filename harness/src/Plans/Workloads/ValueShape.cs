using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>The kind of padding that follows a value's canary marker.</summary>
internal enum ValueShape
{
    /// <summary>Incompressible random bytes.</summary>
    Random,

    /// <summary>Space-separated words.</summary>
    Text,

    /// <summary>One repeated letter.</summary>
    Compressible,

    /// <summary>
    /// Like <see cref="Random"/>, but starting with 0x01, so that a cleartext value may be mistaken for an envelope.
    /// </summary>
    [JsonStringEnumMemberName("0x01-first")]
    EnvelopeFirst,

    /// <summary>As <see cref="Random"/>, but every third value of a register is empty.</summary>
    Empty,

    /// <summary>
    /// Edge-case lengths and first bytes for envelope parsing, with mixed padding. Some register values are shorter
    /// than an envelope header.
    /// </summary>
    Odd,
}
