namespace Elastickv.Node.Storage.Rewrite;

/// <summary>The result of one <see cref="ValueRewriter"/> batch.</summary>
/// <param name="IsFinished">Every version in the store is sealed under the active key, or is a tombstone.</param>
public readonly record struct RewriteStep(int Examined, int Rewritten, bool IsFinished);
