using System.Buffers.Binary;
using System.Formats.Tar;
using System.Globalization;
using System.IO.Compression;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>
/// Measures how the time and memory of <c>audit</c> scale with an encrypted snapshot inside a <c>.tar.zst</c>.
/// </summary>
/// <param name="baseline">Another version of the suite, which audits the same archives, or null.</param>
internal sealed class AuditBench(TextWriter output, string? baseline)
{
    private const int ValueSize = 100;

    private readonly byte[] _kek = RandomNumberGenerator.GetBytes(KeyWrap.KeySize);

    public async Task RunAsync(int rows, CancellationToken cancellationToken)
    {
        output.WriteLine($"{MachineLoad.Now()}; timings are reliable only on an idle machine");
        var small = await MeasureAsync(rows, cancellationToken);
        var large = await MeasureAsync(10 * rows, cancellationToken);
        output.WriteLine($"at 10 x the size, audit takes {Compare(large, small)}");
    }

    private static string Compare(MeasuredCommand one, MeasuredCommand other) => string.Create(
        CultureInfo.InvariantCulture,
        $"{one.Time / other.Time:0.00} x the time, {one.Processor / other.Processor:0.00} x the CPU time "
        + $"and {one.PeakBytes / other.PeakBytes:0.00} x the memory");

    private static string Describe(MeasuredCommand audit) => string.Create(
        CultureInfo.InvariantCulture,
        $"exit code {audit.ExitCode}, {audit.Time.TotalSeconds:0.0} s, {audit.Processor.TotalSeconds:0.0} CPU s, "
        + $"{audit.PeakBytes / (1 << 20):0} MiB");

    private async Task<MeasuredCommand> MeasureAsync(int rows, CancellationToken cancellationToken)
    {
        using var folder = TemporaryFolder.Create("bench");
        var (kek, archive) = (Path.Combine(folder.Path, "kek"), Path.Combine(folder.Path, "backup.tar.zst"));
        var backup = Directory.CreateDirectory(Path.Combine(folder.Path, "backup")).FullName;
        await File.WriteAllBytesAsync(kek, _kek, cancellationToken);
        var snapshot = Path.Combine(backup, $"snapshot{DataPaths.SnapshotExtension}");
        WriteSnapshot(snapshot, WriteSidecar(backup), rows, cancellationToken);
        await using (var packed = new ZstandardStream(File.Create(archive), CompressionLevel.Fastest))
            await TarFile.CreateFromDirectoryAsync(backup, packed, includeBaseDirectory: false, cancellationToken);

        string[] arguments = ["audit", "--disk", $"n1={archive}", "--kek", kek];
        var audit = await MeasuredCommand.RunAsync(arguments, cancellationToken);
        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"  {rows} encrypted rows in an archive of {new FileInfo(archive).Length >> 20} MiB: {Describe(audit)}"));
        if (baseline is not null)
        {
            var other = await MeasuredCommand.RunAsync(arguments, cancellationToken, baseline);
            output.WriteLine($"    the baseline: {Describe(other)}");
            output.WriteLine($"    this version takes {Compare(audit, other)}");
        }

        return audit;
    }

    /// <summary>Writes a sidecar with new keys and returns the unwrapped storage key, whose id is 1.</summary>
    private byte[] WriteSidecar(string folder)
    {
        var (storage, raft) = (DataKey.Create(1, _kek), DataKey.Create(2, _kek));
        File.WriteAllText(Path.Combine(folder, DataPaths.Sidecar), $$"""
            { "version": 2, "raft_applied_index": 9, "storage_envelope_active": true,
              "storage_envelope_cutover_index": 9, "raft_envelope_cutover_index": 0,
              "active": { "storage": 1, "raft": 2 },
              "keys": { "1": {{Format(storage, "storage")}}, "2": {{Format(raft, "raft")}} } }
            """);
        return KeyWrap.Unwrap(_kek, storage.Wrapped.Span)!;

        static string Format(DataKey key, string purpose) => $$"""
            { "purpose": "{{purpose}}", "wrapped": "{{Convert.ToBase64String(key.Wrapped.Span)}}",
              "created": "2026-01-01T00:00:00Z", "local_epoch": 0 }
            """;
    }

    private static void WriteSnapshot(string path, byte[] key, int rows, CancellationToken cancellationToken)
    {
        using var cipher = new AesGcm(key, Envelope.TagSize);
        using var file = new BinaryWriter(File.Create(path));
        file.Write([.. Magics.RawRows, (byte)'1', .. new byte[sizeof(ulong)]]);
        byte[] rowHeader = [2, .. new byte[sizeof(ulong)]], envelopeHeader = [1, 0, 0, 0, 0, 1];
        var (nonce, value, tag) = (new byte[Nonce.Size], new byte[ValueSize], new byte[Envelope.TagSize]);
        for (var row = 1; row <= rows; row++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            BinaryPrimitives.WriteInt64BigEndian(nonce.AsSpan(^sizeof(long)), row);
            byte[] name = [.. "key"u8, .. nonce];
            cipher.Encrypt(nonce.AsSpan(), value, value, tag, [.. envelopeHeader, .. rowHeader, .. name]);
            foreach (var field in new[] { name, [.. rowHeader, .. envelopeHeader, .. nonce, .. value, .. tag] })
            {
                file.Write((long)field.Length);
                file.Write(field);
            }
        }
    }
}
