namespace Elastickv.Node.Admin;

/// <summary>Progress of re-encrypting the store since the process started.</summary>
/// <param name="IsFinished">Every value is sealed under the active key.</param>
/// <param name="Error">Why the rewrite stopped early, or null.</param>
public sealed record RewriteProgress(bool IsFinished, long Examined, long Rewritten, string? Error)
{
    public static RewriteProgress None { get; } = new(false, 0, 0, null);
}
