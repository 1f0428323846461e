using System.Globalization;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Elastickv.Jepsen.Harness.Clusters.Clocks;

/// <summary>
/// Skews one process's wall clock by patching its copy-on-write vDSO, without affecting the host. Works for any program
/// that uses the vDSO, including Go and .NET.
/// </summary>
internal sealed class ProcessClock
{
    private static readonly ClockStub? Stub = ClockStub.Current;

    private readonly string _memory;
    private readonly long _stub;

    private ProcessClock(string memory, long stub) => (_memory, _stub) = (memory, stub);

    /// <summary>The reason why clock skew is unsupported on this machine; null if it is supported.</summary>
    public static string? UnsupportedReason => Stub is not null
        ? null
        : "changing a process's clock needs Linux on x86-64 or arm64, but this machine is "
            + $"{RuntimeInformation.RuntimeIdentifier}";

    /// <summary>
    /// Installs the clock stub in a process. The process must be suspended, so that it does not execute the code being
    /// patched.
    /// </summary>
    /// <exception cref="IOException">Its memory cannot be written, or its vDSO is not as expected.</exception>
    public static ProcessClock Attach(int pid)
    {
        var stub = Stub ?? throw new IOException(UnsupportedReason);
        var (start, length) = Mapping(pid);
        var path = string.Create(CultureInfo.InvariantCulture, $"/proc/{pid}/mem");
        using var memory = Open(path);
        var content = new byte[length];
        if (RandomAccess.Read(memory, content, start) != length)
            throw new IOException($"cannot read the vDSO of process {pid}");
        var image = new VdsoImage(content);
        if (image.Find(stub.Function) is not { } function || image.FreeBytes < stub.Size)
            throw new IOException(
                $"cannot patch the vDSO of process {pid}: {stub.Function} is missing or there is no room for the "
                + "patch");
        RandomAccess.Write(memory, stub.Create(), start + image.Tail);
        RandomAccess.Write(memory, stub.Jump(image.Tail - function), start + function);
        return new ProcessClock(path, start + image.Tail);
    }

    /// <summary>
    /// Sets a clock, reinstalling the stub and retrying on failure. A new process loses the patch on <c>exec</c>, and a
    /// dying one loses its memory before its exit is observed.
    /// </summary>
    /// <param name="set">Sets the clock. The argument specifies whether to reinstall the stub.</param>
    /// <param name="ended">Completes when the process exits, which ends the retries.</param>
    /// <exception cref="IOException">All attempts failed while the process was alive.</exception>
    internal static async Task SetWithRetryAsync(Func<bool, Task> set, Task ended)
    {
        const int MostTries = 50;
        for (var tries = 1; !ended.IsCompleted; tries++)
        {
            try
            {
                await set(tries > 1);
                return;
            }
            catch (IOException) when (tries < MostTries)
            {
                await ended.WaitAsync(TimeSpan.FromMilliseconds(100))
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    /// <summary>Sets the offset of the process's wall clock from the host's.</summary>
    /// <exception cref="IOException">The process is gone.</exception>
    public void Set(TimeSpan offset)
    {
        using var memory = Open(_memory);
        var (place, bytes) = Stub!.Offset(offset);
        RandomAccess.Write(memory, bytes, _stub + place);
    }

    /// <summary>Reads the offset back from the process's memory.</summary>
    /// <exception cref="IOException">The process is gone.</exception>
    public TimeSpan Read()
    {
        using var memory = Open(_memory);
        var (place, bytes) = Stub!.Offset(TimeSpan.Zero);
        return RandomAccess.Read(memory, bytes, _stub + place) == bytes.Length
            ? ClockStub.ParseOffset(bytes)
            : throw new IOException($"cannot read {_memory}");
    }

    private static SafeFileHandle Open(string memory) => File.OpenHandle(memory, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);

    private static (long Start, int Length) Mapping(int pid)
    {
        var line = File.ReadLines(string.Create(CultureInfo.InvariantCulture, $"/proc/{pid}/maps")).FirstOrDefault(line => line.EndsWith("[vdso]", StringComparison.Ordinal))
            ?? throw new IOException($"process {pid} has no vDSO");
        var range = line.Split(' ')[0].Split('-');
        var start = long.Parse(range[0], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
        return (start, (int)(long.Parse(range[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture) - start));
    }
}
