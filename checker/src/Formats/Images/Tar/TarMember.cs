using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Formats.Images.Tar;

/// <summary>A file of an archive; its stored bytes follow in the stream, range by range.</summary>
/// <param name="Name">Its path as the archive spells it.</param>
/// <param name="Length">Its length in bytes, holes included.</param>
/// <param name="Extents">The ranges that are stored, in order.</param>
/// <param name="LinkTo">The hard link's target; null for an ordinary file.</param>
internal sealed record TarMember(string Name, UnixFileMode Mode, long Length, ImmutableArray<TarExtent> Extents, string? LinkTo);
