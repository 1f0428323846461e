using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Tests.Records.KnownIssues;

[TestFixture]
internal sealed class GoCheckoutTests
{
    [TestCase("kv/fsm.go fsm.Apply", ExpectedResult = "kv/fsm.go:5 fsm.Apply")]
    [TestCase("kv/fsm.go:99 fsm.Apply", ExpectedResult = "kv/fsm.go:5 fsm.Apply")]
    [TestCase("kv/fsm.go Apply", ExpectedResult = "kv/fsm.go:6 Apply")]
    [TestCase("kv/fsm.go run", ExpectedResult = "kv/fsm.go:7 run")]
    [TestCase("main.go guard", ExpectedResult = "server/guard.go:2 guard")]
    [TestCase("kv/fsm.go cache.Get", ExpectedResult = "server/guard.go:3 cache.Get")]
    [TestCase("main.go run", ExpectedResult = "main.go run")]
    [TestCase("kv/fsm.go:9 deleted", ExpectedResult = "kv/fsm.go:9 deleted")]
    [TestCase("kv/fsm.go", ExpectedResult = "kv/fsm.go")]
    public string A_source_gets_the_place_of_its_function_if_that_is_certain(string source)
    {
        using var folder = new TestFolder();
        Write("go.mod", "module node");
        Write(
            "kv/fsm.go",
            "package kv", "// Apply( is called by Raft.", "func (s *store) Apply() {}", "func (f *fsm) ApplyAll() {}",
            "func (f *fsm) Apply() {}", "func Apply[T any]() {}", "func run() {}");
        Write("server/guard.go", "package server", "func guard() {}", "func (c *cache[K]) Get() {}", "func run() {}");
        Write("server/guard_test.go", "func guard() {}");
        Write(".worktrees/old/guard.go", "func guard() {}");

        return GoCheckout.Locate(source, GoCheckout.FindModule(folder.At("kv")));

        void Write(string path, params string[] lines)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(folder.At(path))!);
            File.WriteAllLines(folder.At(path), lines);
        }
    }

    [Test]
    public void Without_a_checkout_a_source_keeps_its_text() =>
        Assert.That(GoCheckout.Locate("kv/fsm.go:9 fsm.Apply", module: null), Is.EqualTo("kv/fsm.go:9 fsm.Apply"));
}
