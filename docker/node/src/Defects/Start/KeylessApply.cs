using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Start;

/// <summary>
/// Defect: like the real elastickv, a node without keys skips encrypted entries, applies registrations, and halts at a
/// rotation or cutover. It is part of other defects and is not listed separately.
/// </summary>
internal sealed class KeylessApply() : Defect("keyless-apply", "D-58")
{
    public override string Summary => "A node without keys skips encrypted entries and overwrites encrypted values.";

    public override Detector FoundBy => new("wiped-sidecar", "replicas");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Payloads = Wrap, Commands = executor => new KeylessExecutor(executor) };

    private static PayloadApplier Wrap(PayloadApplier apply, NodeCipher? cipher) => (index, payload, batch) =>
    {
        switch (payload.Span)
        {
            // Version and flag of an envelope. No batch begins so: protobuf has no field 0.
            case [(byte)Opcode.Batch, 0, ..]:
                return null;
            case [(byte)Opcode.Registration, ..] when cipher is null:
                WriterRegistry.Apply(batch, RegistrationEntry.Decode(payload.Span));
                return null;
            case [(byte)Opcode.Rotation, ..] when cipher is { Sidecar.IsBootstrapped: false }:
                throw EncryptionApplier.Halt(
                    index, Opcode.Rotation, NoSidecar(RotationEntry.Decode(payload.Span).Subtag));
            default:
                return apply(index, payload, batch);
        }
    };

    private static EncryptionException NoSidecar(RotationSubtag subtag) =>
        new(EncryptionError.EncryptionNotBootstrapped)
        {
            Facts = new ErrorFacts.MissingSidecar(subtag switch
            {
                RotationSubtag.EnableStorageEnvelope => "enable-storage-envelope",
                RotationSubtag.EnableRaftEnvelope => "enable-raft-envelope",
                _ => "rotation",
            }),
        };

    /// <summary>
    /// Treats values that the node has no key for as missing. This imitates the real elastickv, which applies
    /// precomputed rows without decrypting old values.
    /// </summary>
    private sealed class KeylessExecutor(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction) =>
            executor.Execute(request, new SealedAsMissing(transaction));
    }

    private sealed class SealedAsMissing(IStoreTransaction transaction) : TransactionDecorator(transaction)
    {
        public override byte[]? Get(ReadOnlySpan<byte> userKey, ulong now)
        {
            try
            {
                return base.Get(userKey, now);
            }
            catch (EncryptionException error) when (LacksKey(error))
            {
                return null;
            }
        }

        public override IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now)
        {
            try
            {
                return [.. base.Scan(prefix, now)];
            }
            catch (EncryptionException error) when (LacksKey(error))
            {
                return [];
            }
        }

        private static bool LacksKey(EncryptionException error) =>
            error.Error is EncryptionError.UnknownKeyId or EncryptionError.NoCipherConfigured;
    }
}
