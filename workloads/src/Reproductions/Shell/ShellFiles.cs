using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Reproductions.Shell;

/// <summary>Writes the commands that copy, damage and repair the files of the last node.</summary>
internal sealed class ShellFiles(ShellScript script)
{
    /// <summary>The copy from before the damage, and the paths that it has struck; null if there is none.</summary>
    private (string Copy, string Paths)? _damage;

    private string Folder => $"n{script.Shape.Nodes}";

    public void Copy(string name) => script.Add($"cp -a {Folder} {name}");

    public void Edit(DiskEdit edit, Life life)
    {
        var paths = edit.Path ?? string.Join(' ', edit.Parts.Select(Locate));
        if (_damage is null && paths is not "")
            Copy($"before{life.Depth}");
        _damage = paths is "" ? _damage : (_damage?.Copy ?? $"before{life.Depth}", $"{_damage?.Paths} {paths}".Trim());
        var file = $"{Folder}/{edit.Path}";
        switch (life.Step.Name.Split(' '))
        {
            case var _ when !edit.Parts.IsEmpty:
                PutBack(life.From is { } from ? $"step{from}" : null, paths);
                break;
            case ["sidecar", "missing"]:
                script.Add($"rm {file}");
                break;
            case ["sidecar", "blocked"]:
                script.Add($"mkdir -p {file}/x");
                break;
            case ["set", var field, [not ('K' or 'W'), ..] value]:
                var path = string.Join(',', field.Split('.').Select(name => $"\"{name}\""));
                var filter = value is ['+' or '-', ..]
                    ? $"setpath([{path}]; getpath([{path}]) {value})"
                    : $"setpath([{path}]; {value})";
                script.Add($"jq {ShellWords.Quote(filter)} {file} >edited && cat edited >{file}");
                break;
            default:
                script.LeaveToReader($"change the files in {Folder} for this step: {life.Step.Meaning}");
                break;
        }
    }

    public void Repair()
    {
        if (_damage is var (copy, paths))
            PutBack(copy, paths);
        else
            script.LeaveToReader($"undo the damage to the files in {Folder}");
        _damage = null;
    }

    private string Locate(string part)
    {
        var data = $"{ShellNodes.Data}/*/{(script.Shape.Groups > 1 ? $"{DataPaths.GroupPrefix}*/" : "")}";
        return part switch
        {
            "sidecar" => ShellNodes.Sidecar,
            "store" => data + DataPaths.Store,
            _ => $"{data}{{{DataPaths.Wal},{DataPaths.Tokens},{DataPaths.Snapshots},{DataPaths.Peers}}}",
        };
    }

    /// <param name="copy">Null to delete the paths.</param>
    private void PutBack(string? copy, string paths)
    {
        script.Add($"(cd {Folder} && rm -rf {paths})");
        if (copy is not null)
            script.Add($"(cd {copy} && tar -cf - {paths} 2>/dev/null) | tar -xf - -C {Folder}");
    }
}
