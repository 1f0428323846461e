using Elastickv.Jepsen.Checker.Formats.DataFolders;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.DataFolders;

internal sealed class FolderMarksTests
{
    [TestCase("n1/raft-engine", ExpectedResult = "True etcd-raft-peers.bin")]
    [TestCase("n1/etcd-raft-peers.bin", ExpectedResult = "True raft-engine")]
    [TestCase("n1/other", ExpectedResult = "False raft-engine etcd-raft-peers.bin")]
    public string One_marker_file_makes_the_other_marker_files_required(string path)
    {
        var image = ImageOf(FileOf([]), FileOf([], path));
        return $"{FolderMarks.HasAny(image)} {Listed(FolderMarks.Missing(image))}";
    }
}
