namespace Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

/// <summary>What a <see cref="SmallNode"/> does wrongly.</summary>
internal enum Flaw
{
    None,

    /// <summary>Acknowledges what is in its memory only.</summary>
    Unwritten,

    /// <summary>Acknowledges what it has written, and not flushed to its disk.</summary>
    Unflushed,

    /// <summary>Refuses a write that takes long, and writes it all the same.</summary>
    Hasty,

    /// <summary>Does not look whether what it writes fits on its disk.</summary>
    Overfull,

    /// <summary>Takes a write for older than the last one if its wall clock says so, and leaves it out.</summary>
    Dated,

    /// <summary>Dies of a client that it does not understand.</summary>
    Fragile,

    /// <summary>Answers what it knew last if its leader takes long.</summary>
    Impatient,

    /// <summary>Does not read what it has written before it was encrypted.</summary>
    Forgetful,

    /// <summary>Tells its leader of a write by a datagram, and does not wait for the answer.</summary>
    Unconfirmed,

    /// <summary>Takes the next datagram from its leader for the answer to what it asked last.</summary>
    Orderly,
}
