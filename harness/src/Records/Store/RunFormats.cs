using Elastickv.Jepsen.Checker.Formats.Inventories;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>The copy of the project's formats in a run's folder, which gives it the same verdict anywhere.</summary>
internal static class RunFormats
{
    private const string Name = "formats.json";

    public static void Write(RunFolder run)
    {
        if (Inventory.Current.Additions.Any())
            File.WriteAllText(Path.Combine(run.Root, Name), Inventory.Current.Text);
    }

    /// <summary>The lines that the command was given; without any, the run's own.</summary>
    public static Inventory Choose(string folder) =>
        !Inventory.Current.Additions.Any() && Path.Combine(folder, Name) is var copy && File.Exists(copy)
            ? InventoryFile.Read(copy)
            : Inventory.Current;
}
