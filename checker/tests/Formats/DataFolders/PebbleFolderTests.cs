using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.DataFolders;

internal sealed class PebbleFolderTests
{
    private const string Marks = " marker.format-version.1 marker.manifest.2.MANIFEST-2 marker.manifest.1.MANIFEST-1";

    [TestCase("rows.db", ExpectedResult = "")]
    [TestCase("1.log OPTIONS-1 MANIFEST-2" + Marks, ExpectedResult = "")]
    [TestCase("1.sst OPTIONS-1 MANIFEST-1" + Marks, ExpectedResult = "the manifest of its store (fsm.db/MANIFEST-2)")]
    [TestCase("1.log MANIFEST-2" + Marks, ExpectedResult = "the options file of its store (fsm.db/OPTIONS-…)")]
    [TestCase("1.log OPTIONS-1 MANIFEST-1", ExpectedResult = "a marker file of its store (fsm.db/marker.manifest.…) a marker file of its store (fsm.db/marker.format-version.…)")]
    [TestCase("1.log OPTIONS-1 marker.format-version.1", ExpectedResult = "the manifest of its store (fsm.db/MANIFEST-…) a marker file of its store (fsm.db/marker.manifest.…)")]
    public string Missing_files_that_Pebble_needs_to_open_are_reported(string names) => Listed(PebbleFolder.Missing(ImageOf(Store(names))));

    [TestCase("0205", "000005.log", ExpectedResult = "")]
    [TestCase("0205", "000006.log", ExpectedResult = "")]
    [TestCase("0205", "000004.log 000007.sst", ExpectedResult = "the write-ahead log of its store, numbered 000005 or higher")]
    [TestCase("67 00 07 09 00 00 01 02 01", "000007.sst", ExpectedResult = "")]
    [TestCase("67 00 07 09 00 00 01 02 01", "000008.sst", ExpectedResult = "the table 000007.sst, which the manifest of its store lists")]
    [TestCase("0205 7f", "000004.log", ExpectedResult = "")]
    public string Missing_files_listed_in_the_manifest_are_reported(string edit, string names) =>
        Listed(PebbleFolder.MissingContent(ImageOf([.. Store(names + Marks), FileOf(new ForgedPebbleLog(1).Record(Hex(edit)).ToArray(), "fsm.db/MANIFEST-2")])));

    [TestCase("fsm.db/MANIFEST-1", ExpectedResult = true)]
    [TestCase("backup/MANIFEST-1", ExpectedResult = false)]
    [TestCase("fsm.db/LOCK", ExpectedResult = false)]
    public bool Only_the_manifest_of_the_store_is_damaged_when_it_is_empty(string path) => PebbleFolder.IsDamaged(FileOf([], path));

    private static DiskFile[] Store(string names) => [.. names.Split(' ').Select(name => FileOf([], "fsm.db/" + name))];
}
