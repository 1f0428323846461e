namespace Elastickv.Jepsen.Checker.Formats.Inventories;

/// <summary>Something that a build wrote and the inventory lacks.</summary>
/// <param name="What">For people, such as <c>the opcode 0e</c>.</param>
/// <param name="Line">The line that would list it; null if it needs new checks.</param>
internal sealed record Unlisted(string What, InventoryLine? Line = null);
