using Elastickv.Jepsen.Checker.Formats.Accounts;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Accounts;

internal sealed class SmallFilesTests
{
    [TestCase("raft-engine", "etcd\n", true, false)]
    [TestCase("raft-engine.tmp", "etcd\n", true, false)]
    [TestCase("raft-engine", "etcd", false, true)]
    [TestCase("raft-engine.tmp", "et", false, false)]
    [TestCase("raft-engine", "etcd+m1b\n", true, false)]
    [TestCase("raft-engine", "etcd+m1b\nsecret", false, true)]
    [TestCase(ComparableRows.Marker, ComparableRows.Format, true, false)]
    [TestCase(ComparableRows.Marker, "{}", false, true)]
    [TestCase("restart-header.v1", "0123456789abcdef0123456789abcdef", true, false)]
    [TestCase("restart-header.v1", "0123456789abcdef0123456789abcdef0", false, false)]
    [TestCase("etcd-raft-peers.bin", "x", false, true)]
    [TestCase("1.snap", "x", false, false)]
    [TestCase("other", "a=b", false, false)]
    [TestCase("OPTIONS-1", "[A]\n\n  a=b\n", true, false)]
    [TestCase("OPTIONS-1", "=b", false, true)]
    [TestCase("OPTIONS-1", "[A", false, true)]
    [TestCase("OPTIONS-1", "a=é", false, true)]
    public void Name_and_content_must_agree(string name, string content, bool isKnown, bool isDamaged)
    {
        Assert.That((SmallFiles.IsKnown(FileOf(Utf8(content), name)), SmallFiles.IsDamaged(FileOf(Utf8(content), name))), Is.EqualTo((isKnown, isDamaged)));
    }

    [TestCase(160, 1 << 20, ExpectedResult = true)]
    [TestCase(161, 161, ExpectedResult = false)]
    [TestCase(160, (1 << 20) + 1, ExpectedResult = false)]
    public bool An_options_file_is_recognized_only_within_the_line_and_file_size_limits(int line, int file) =>
        SmallFiles.IsKnown(FileOf(Utf8("a=".PadRight(line, 'b')), "OPTIONS-1") with { Length = file });
}
