namespace Elastickv.Jepsen.Checker.Formats.Images.Tar;

/// <summary>A range of a file that an archive stores; what lies between ranges is a hole and reads as zeros.</summary>
internal readonly record struct TarExtent(long Offset, long Length);
