using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Trends;
using Elastickv.Jepsen.Harness.Tests.Records.Archives;
using Elastickv.Jepsen.Harness.Tests.Records.Serving;

namespace Elastickv.Jepsen.Harness.Tests.Records.Trends;

internal sealed class UnarchivedRunsTests
{
    /// <summary>Of the runs 0 to 3, the first has no verdict.</summary>
    [TestCase(new[] { 2 }, 9, "2 of the store's runs")]
    [TestCase(new[] { 2 }, 1, "1 of the store's runs")]
    [TestCase(new[] { 1, 2, 3 }, 9, null)]
    public void Judged_runs_that_the_archive_lacks_are_counted(int[] archived, int most, string? note)
    {
        using var folder = new TestFolder();
        StoreSample.Write(folder.Path, 4);
        var runs = new RunStore(folder.Path).Runs.OrderBy(run => run.Started).ToList();
        RunOutline[] outlines =
        [
            .. from at in archived
               select ArchiveSample.Outline(at) with { Folder = runs[at].Label, Started = runs[at].Started },
        ];

        Assert.That(UnarchivedRuns.Describe(folder.Path, outlines, most), note is null ? Is.Null : Does.Contain(note));
    }
}
