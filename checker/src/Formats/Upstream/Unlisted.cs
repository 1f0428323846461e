namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>A format element found on disk that the format inventory does not list.</summary>
/// <param name="What">A description, such as <c>the opcode 0e</c>.</param>
/// <param name="Line">A suggested inventory entry; null if the element needs new checks.</param>
internal sealed record Unlisted(string What, InventoryLine? Line = null);
