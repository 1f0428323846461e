using System.Text.Json;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class RerunCommandTests
{
    [TestCase("--node-env TOKEN=hunter2", "--node-env=TOKEN --jobs 2")]
    [TestCase("--node-env=TOKEN=hunter2", "--node-env=TOKEN --jobs 2")]
    [TestCase("--node-env:TOKEN=hunter2", "--node-env=TOKEN --jobs 2")]
    [TestCase("--archive postgres://me:hunter2@localhost/runs", "--jobs 2")]
    [TestCase("--archive=postgres://me:hunter2@localhost/runs", "--jobs 2")]
    public void The_next_command_has_no_secret(string given, string shown)
    {
        using var journal = new CommandJournal(
            [.. CommandLine.LeaveOutSecrets($"campaign gate {given} --jobs 2".Split(' '))]);
        journal.Add(JournalSample.Plan(new("gate", IsComplete: false, [CampaignSample.Run("random")])));
        using var file = new MemoryStream();

        CampaignVerdictFile.Write(Ledger.Decide([journal.Stored]), file);

        var verdict = JsonElement.Parse(file.ToArray());
        Assert.That(verdict.GetRawText(), Does.Not.Contain("hunter2"));
        Assert.That(
            verdict.GetProperty("next").GetProperty("command").GetString(), Does.EndWith($"campaign gate {shown}"));
    }
}
