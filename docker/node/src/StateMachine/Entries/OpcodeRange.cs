namespace Elastickv.Node.StateMachine.Entries;

/// <summary>Which opcodes concern encryption (spec §4.6, §6).</summary>
public static class OpcodeRange
{
    /// <summary>Checks for an encryption opcode (0x03 to 0x07), which halts a node without encryption.</summary>
    public static bool IsEncryption(Opcode opcode) => opcode is >= Opcode.Registration and <= Opcode.ReservedEncryption7;

    /// <summary>Checks whether the opcode changes the sidecar. Registrations only write rows.</summary>
    public static bool ChangesSidecar(Opcode opcode) => opcode is >= Opcode.Bootstrap and <= Opcode.ReservedEncryption7;
}
