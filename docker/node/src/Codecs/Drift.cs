using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Elastickv.Node.Codecs;

/// <summary>
/// Makes the node a later build, whose formats the suite has never seen. A seed chooses which of them change, and how.
/// The contract of encryption and etcd's log format never do. Each variant is 0 where nothing changes.
/// </summary>
/// <param name="Seed">Any text; empty for no drift.</param>
internal sealed record Drift(string Seed)
{
    /// <summary>The drift of this process. It is global, as the constants of a build are.</summary>
    public static Drift Current { get; set; } = new(Environment.GetEnvironmentVariable("ELASTICKV_DRIFT") ?? "");

    public int Keys { get; } = Choose(Seed, "keys", 4);

    public int Tags { get; } = Choose(Seed, "tags", 1);

    public int Framing { get; } = Choose(Seed, "framing", 3);

    public int Compression => Framing == 0 ? 0 : Choose(Seed, "compression", 3);

    public int Names { get; } = Choose(Seed, "names", 1);

    public int Errors { get; } = Choose(Seed, "errors", 3);

    public int Timers { get; } = Choose(Seed, "timers", 3);

    /// <summary>Returns a number below a limit that depends only on the seed and the subject.</summary>
    public int Draw(string subject, int limit) => Draw(Seed, subject, limit);

    /// <summary>Returns the name of a file or folder: today's, which is the first, or one of the others.</summary>
    public string Name(params ReadOnlySpan<string> names) => names[Names == 0 ? 0 : Draw(names[0], names.Length)];

    private static int Choose(string seed, string subject, int variants) =>
        seed == "" || Draw(seed, subject, 3) == 0 ? 0 : 1 + Draw(seed, subject + " variant", variants);

    private static int Draw(string seed, string subject, int limit) =>
        BinaryPrimitives.ReadUInt16BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"{seed} {subject}"))) % limit;
}
