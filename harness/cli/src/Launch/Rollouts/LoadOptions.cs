using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>The options for a random run's cluster size, duration and client load.</summary>
internal sealed class LoadOptions : SettingOptions
{
    public LoadOptions()
    {
        var usual = RandomPlans.Defaults;
        Add("--nodes", usual.Nodes, "Number of nodes, 1 to 9.", (settings, count) => settings with { Nodes = count });
        Add<bool>(
            "--dense",
            "Sends mostly colliding writes, as fast as the node answers. It is for the workloads whose names end in -model.",
            (settings, on) => on ? settings.MakeDense() : settings);
        var timeLimit = Add<int>(
            "--time-limit",
            "Duration of the fault phase, in seconds or with units, as in 2m.",
            (settings, seconds) => settings with { TimeLimit = TimeSpan.FromSeconds(seconds) });
        timeLimit.DefaultValueFactory = _ => (int)usual.TimeLimit.TotalSeconds;
        timeLimit.CustomParser = SecondsOption.ParseSeconds<int>;
        timeLimit.HelpName = SecondsOption.HelpName;
        Add(
            "--rate",
            usual.Rate,
            "Operations per second of all clients together.",
            (settings, rate) => settings with { Rate = rate });
        Add(
            "--concurrency",
            usual.Concurrency,
            "Number of clients; they are assigned to the nodes round-robin.",
            (settings, count) => settings with { Concurrency = count });
        Add(
            "--workload",
            usual.Workload,
            $"Client workloads, separated by commas; {Executable.Name} workloads lists them.",
            (settings, names) => settings with
            {
                Workload = string.Join(',', WorkloadCatalogue.Find(names).Select(kind => kind.Name)),
            });
        Add<int>(
            "--value-size",
            "Size of each value in bytes, up to 1048576. [default: just long enough to be recognized on a disk]",
            (settings, bytes) => settings with { ValueSize = bytes });
        Add(
            "--value-shape",
            ValueShapeNames.Random,
            $"How values are padded to their size: {string.Join(", ", ValueShapeNames.All)}. With empty, every third "
            + "register value is empty; odd uses unusual lengths (up to 1 MiB) and first bytes.",
            (settings, name) => settings with { ValueShape = ValueShapeNames.Parse(name) });
        Add(
            "--captures",
            usual.Captures,
            "Maximum number of disk captures of stopped or paused nodes during the run; "
            + "all disks are captured at the end.",
            (settings, count) => settings with { Captures = count });
    }
}
