namespace Elastickv.Node.StateMachine.Writers;

/// <summary>The outcomes of comparing a registration with the writer registry (spec §5.3).</summary>
public enum RegistrationCase
{
    /// <summary>The writer registry has no row for the node yet, so one is added (case 1).</summary>
    Insert,

    /// <summary>A registered node has a higher epoch, so its row is updated (case 2).</summary>
    Advance,

    /// <summary>A registered node repeats its epoch, so nothing changes (case 2).</summary>
    Unchanged,

    /// <summary>A registered node has a lower epoch, which would repeat nonces (case 3).</summary>
    Rollback,

    /// <summary>Another node is registered under the same 16-bit id (case 4).</summary>
    Collision,
}
