using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>How the authors see it again.</summary>
internal static class ReproductionChapter
{
    /// <summary>A longer plan is attached and not quoted.</summary>
    private const int MaxLines = 80;

    public static void Append(StringBuilder text, StoredRun run)
    {
        text.AppendLine().AppendLine("## Reproduce").AppendLine();
        text.AppendLine("The plan holds everything that was done to the cluster. With [Elastickv.Jepsen](https://github.com/bootjp/elastickv) built (`make build`) and the plan saved as `plan.json`:").AppendLine();
        text.AppendLine("    artifacts/bin/elastickv-jepsen rollout --plan plan.json --node-binary PATH/TO/elastickv").AppendLine();
        var plan = File.ReadAllLines(run.Folder.Plan);
        if (plan.Length <= MaxLines)
            text.AppendLine(Markdown.Block(plan, "json"));
        else
            text.AppendLine(CultureInfo.InvariantCulture, $"Attach the plan ({plan.Length} lines): `{Path.GetFileName(run.Folder.Plan)}` in the folder of the run.");
    }
}
