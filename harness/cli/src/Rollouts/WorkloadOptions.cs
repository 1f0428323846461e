using System.CommandLine;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Rollouts;

/// <summary>The options that say what clients do.</summary>
internal sealed class WorkloadOptions
{
    private readonly Option<string> _workload = new("--workload")
    {
        Description = $"Client workloads: one or more of {string.Join(", ", WorkloadCatalogue.All.Select(workload => workload.Name))}, separated by commas; {Executable.Name} workloads describes them.",
        DefaultValueFactory = _ => WorkloadCatalogue.Usual,
    };

    private readonly Option<int> _size = new("--value-size") { Description = "Size of each value in bytes, up to 1048576. [default: just long enough to be recognized on a disk]" };
    private readonly Option<string> _shape = new("--value-shape")
    {
        Description = $"How values are padded to their size: {string.Join(", ", ValueShapeNames.All)}. With empty, every third register value is empty; odd uses unusual lengths (up to 1 MiB) and first bytes.",
        DefaultValueFactory = _ => ValueShapeNames.Random,
    };

    public Option Workload => _workload;

    public Option Size => _size;

    public Option Shape => _shape;

    public IEnumerable<Option> All => [_workload, _size, _shape];

    /// <exception cref="BadInputException">There is no such shape.</exception>
    /// <exception cref="PlanException">There is no such workload.</exception>
    public PlanSettings Read(ParseResult parsed, PlanSettings settings) => settings with
    {
        Workload = string.Join(',', WorkloadCatalogue.Find(parsed.GetRequiredValue(_workload)).Select(workload => workload.Name)),
        ValueSize = parsed.GetValue(_size),
        ValueShape = ValueShapeNames.Parse(parsed.GetRequiredValue(_shape)),
    };
}
