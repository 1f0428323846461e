namespace Elastickv.Node.Files;

/// <summary>Type and permission bits of an open file.</summary>
/// <param name="Mode">Permission bits (octal 07777); 0 where the system has none.</param>
public readonly record struct FileStatus(bool IsRegular, int Mode);
