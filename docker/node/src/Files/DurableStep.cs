namespace Elastickv.Node.Files;

/// <summary>A write, sync, rename or commit that affects what would survive a crash.</summary>
/// <param name="Path">The file or directory; for a rename, its new name.</param>
/// <param name="From">The old name, of a rename.</param>
public readonly record struct DurableStep(DurableStepKind Kind, string Path, string? From = null);
