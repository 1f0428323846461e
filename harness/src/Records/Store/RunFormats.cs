using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>
/// Stores the project's data format definitions with a run, so that it gets the same verdict on any machine.
/// </summary>
internal static class RunFormats
{
    private const string Name = "formats.json";

    public static void Write(RunFolder run)
    {
        if (Inventory.Current.Additions.Any())
            File.WriteAllText(Path.Combine(run.Root, Name), Inventory.Current.Text);
    }

    /// <summary>Returns the format definitions given to the current command, or else the run's stored copy.</summary>
    public static Inventory Choose(string folder) =>
        !Inventory.Current.Additions.Any() && Path.Combine(folder, Name) is var copy && File.Exists(copy)
            ? InventoryFile.Read(copy)
            : Inventory.Current;
}
