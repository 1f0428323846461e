using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.StateMachine;

/// <summary>Applies the payload of one entry, after its raft envelope was opened, and returns the reply.</summary>
internal delegate object? PayloadApplier(ulong index, ReadOnlyMemory<byte> payload, RowBatch batch);
