using System.IO.MemoryMappedFiles;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

namespace Elastickv.Node.Points;

/// <summary>
/// The runtime of instrumentation points, which records coverage, sleeps or kills the process
/// (harness/src/Clusters/Points/README.md). The rewriter in docker/node/points inserts the calls.
/// </summary>
internal static class PointGates
{
    private const string Variable = "JEPSEN_POINTS";
    private const int Unseen = 0, Executed = 1, Sleep = 2, Kill = 3;
    private const int MillisecondsWord = 18, PassesWord = 19, FirstGate = 20;
    private const int WrongFile = 97, Killed = 137;

    /// <summary>The minimum thread pool size, raised because a sleeping point blocks a pool thread.</summary>
    private const int MinThreads = 16;

    private static readonly nint Address = Attach(Environment.GetEnvironmentVariable(Variable));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Hit(int id)
    {
        if (Volatile.Read(ref Word(FirstGate + id)) != Executed)
            Visit(id);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ref int Word(int index) =>
        ref Unsafe.AddByteOffset(ref Unsafe.NullRef<int>(), Address + (index * sizeof(int)));

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Visit(int id)
    {
        ref var gate = ref Word(FirstGate + id);
        var state = Interlocked.CompareExchange(ref gate, Executed, Unseen);
        if (state == Sleep && Interlocked.CompareExchange(ref gate, Executed, Sleep) == Sleep)
            Thread.Sleep(Word(MillisecondsWord));
        else if (state == Kill && Interlocked.Decrement(ref Word(PassesWord)) < 0)
            Exit(Killed, $"killed at {id}");
    }

    private static nint Attach(string? path)
    {
        var table = EmbeddedTable.Read();
        var digest = Convert.ToHexStringLower(SHA256.HashData(table));
        var size = (FirstGate + table.AsSpan().Count((byte)'\n')) * sizeof(int);
        if (path == "-")
        {
            using var output = Console.OpenStandardOutput();
            output.Write(table);
            ExitImmediately(0);
        }

        if (path == "?")
            Console.Error.WriteLine($"{Variable}: table {digest}");
        if (path is null or "" or "?")
            return Marshal.UnsafeAddrOfPinnedArrayElement(Keep(GC.AllocateArray<byte>(size, pinned: true)), 0);
        ThreadPool.SetMinThreads(Math.Max(MinThreads, Environment.ProcessorCount), MinThreads);
        return Map(path, size, Encoding.ASCII.GetBytes($"JPOINTS2{digest}"));
    }

    private static nint Map(string path, int size, byte[] header)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        var found = new byte[header.Length];
        RandomAccess.Read(file, found, 0);
        if (RandomAccess.GetLength(file) != size || !found.AsSpan().SequenceEqual(header))
            Exit(WrongFile, $"{path} is for another build: do not replace the binary during a run");
        using var mapping = MemoryMappedFile.CreateFromFile(
            file, mapName: null, size, MemoryMappedFileAccess.ReadWrite, HandleInheritability.None, leaveOpen: true);
        return Keep(mapping.CreateViewAccessor()).SafeMemoryMappedViewHandle.DangerousGetHandle();
    }

    /// <summary>Keeps an object alive until the process exits.</summary>
    private static T Keep<T>(T owner)
    {
        _ = GCHandle.Alloc(owner);
        return owner;
    }

    /// <summary>Exits without flushing, to imitate SIGKILL, which PID 1 cannot send to itself.</summary>
    private static void Exit(int code, string reason)
    {
        Console.Error.WriteLine($"{Variable}: {reason}");
        ExitImmediately(code);
    }

    [DllImport("libc", EntryPoint = "_exit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern void ExitImmediately(int status);
}
