using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

internal static class ValueShapeNames
{
    public const string Random = "random";

    private static readonly Dictionary<string, ValueShape> Shapes = new(StringComparer.Ordinal)
    {
        [Random] = ValueShape.Random,
        ["text"] = ValueShape.Text,
        ["compressible"] = ValueShape.Compressible,
        ["0x01-first"] = ValueShape.EnvelopeFirst,
        ["empty"] = ValueShape.Empty,
        ["odd"] = ValueShape.Odd,
    };

    public static IEnumerable<string> All => Shapes.Keys;

    public static ValueShape Parse(string name) =>
        Shapes.TryGetValue(name, out var shape) ? shape : throw new BadInputException($"--value-shape {name} is unknown: use one of {string.Join(", ", All)}.");
}
