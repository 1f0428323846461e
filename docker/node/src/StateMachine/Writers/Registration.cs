namespace Elastickv.Node.StateMachine.Writers;

/// <summary>A node's declaration of the nonce epoch that it uses with a data key (spec §5.3).</summary>
public readonly record struct Registration(uint DekId, ulong FullNodeId, ushort LocalEpoch)
{
    /// <summary>The epoch under a rotated key of a node that has exhausted its epochs under the previous one.</summary>
    internal const ushort FreshEpoch = 1;

    public ushort NodeId16 => (ushort)FullNodeId;
}
